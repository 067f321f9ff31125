import { isPartlyInReach, type Reach } from "#core/platform/access/contract.ts";
import type { Origin } from "./contract.ts";

const isSourceHiddenFromCaller = (origin: Origin | null, reach: Reach): boolean =>
  origin?.source?.clusterId != null && !isPartlyInReach(reach, origin.source);

export const redactHiddenOrigin = <Known extends Origin | null>(
  origin: Known,
  reach: Reach,
): Known | Origin =>
  isSourceHiddenFromCaller(origin, reach) ? { ...origin, kind: "other", source: null } : origin;

/** Without an origin, the snapshot's cluster is unknown. Another name than the target's then needs a role for all clusters. */
export function redactHiddenDatacenter(
  { snapshotDatacenter, datacenter }: { snapshotDatacenter: string | null; datacenter: string },
  origin: Origin | null,
  reach: Reach,
): string | null {
  const mayBeHidden = origin === null && reach !== null && snapshotDatacenter !== datacenter;
  return mayBeHidden || isSourceHiddenFromCaller(origin, reach) ? null : snapshotDatacenter;
}

const hiddenSourceTexts = {
  detail: "Your roles don't cover the datacenter that the snapshot is from.",
  accept: "I want to restore data from another datacenter",
};

const hiddenNameTexts = {
  title: "Some ACL records are limited to another datacenter",
  detail: "Their permissions don't apply in the target.",
  todo: "Add the target to these records afterwards.",
};

/** Replaces the texts of the warnings that name a hidden source. */
export function redactHiddenSourceWarnings<Warning extends { name: string; detail: string; accept: string }>(
  warnings: readonly Warning[],
  origin: Origin | null,
  reach: Reach,
  texts = hiddenSourceTexts,
): Warning[] {
  if (!isSourceHiddenFromCaller(origin, reach)) return [...warnings];
  return warnings.map((warning) => {
    if (warning.name === "datacenter_name") return { ...warning, ...hiddenNameTexts };
    return ["same_cluster", "origin"].includes(warning.name) ? { ...warning, ...texts } : warning;
  });
}
