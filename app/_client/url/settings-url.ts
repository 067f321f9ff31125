import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { createEnumParam, textParam } from "./url-params.ts";

/** The parts of the form for a datacenter's schedule, retention and drills. */
export const settingsParts = ["schedule", "retention", "drill"] as const;
export type SettingsPart = (typeof settingsParts)[number];

/** `edit` opens the form at a part, and `add` also turns that part on. `id` names a schedule. */
export const settingsParams = {
  add: createEnumParam(settingsParts),
  edit: createEnumParam(settingsParts),
  id: textParam,
  clusterId: textParam,
  datacenter: textParam,
  whole: textParam,
};

export function buildScheduleSettingsHref(verb: "add" | "edit", part: SettingsPart, dc?: Datacenter): string {
  const scopeParams = dc && { clusterId: dc.clusterId, datacenter: dc.datacenter };
  return `/schedules?${new URLSearchParams({ [verb]: part, ...scopeParams })}`;
}
