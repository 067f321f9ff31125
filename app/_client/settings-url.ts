import type { Datacenter } from "#core/kernel/scope.ts";
import { oneOf, textParam } from "./url-params.ts";

/** The parts of the form for a datacenter's schedule, retention and drills. */
export const settingsParts = ["schedule", "retention", "drill"] as const;
export type SettingsPart = (typeof settingsParts)[number];

/** `edit` opens the form at a part, and `add` also turns that part on. `id` names a schedule. */
export const settingsParams = {
  add: oneOf(settingsParts),
  edit: oneOf(settingsParts),
  id: textParam,
  clusterId: textParam,
  datacenter: textParam,
  whole: textParam,
};

export function settingsHref(verb: "add" | "edit", part: SettingsPart, dc?: Datacenter): string {
  const where = dc && { clusterId: dc.clusterId, datacenter: dc.datacenter };
  return `/schedules?${new URLSearchParams({ [verb]: part, ...where })}`;
}
