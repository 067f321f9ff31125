import { type Reach, touches } from "#core/platform/access/contract.ts";
import type { Origin } from "./contract.ts";

const isHidden = (origin: Origin | null, reach: Reach): boolean =>
  origin?.source?.clusterId != null && !touches(reach, origin.source);

export const originWithin = <Known extends Origin | null>(origin: Known, reach: Reach): Known | Origin =>
  isHidden(origin, reach) ? { ...origin, kind: "other", source: null } : origin;

const hiddenWords = {
  detail: "Your roles don't cover the datacenter that the snapshot is from.",
  accept: "I want to restore data from another datacenter",
};

/** Replaces the words of the warning that names a hidden source. */
export function warningsWithin<Warning extends { name: string; detail: string; accept: string }>(
  warnings: readonly Warning[],
  origin: Origin | null,
  reach: Reach,
  words = hiddenWords,
): Warning[] {
  return warnings.map((warning) =>
    isHidden(origin, reach) && ["same_cluster", "origin"].includes(warning.name)
      ? { ...warning, ...words }
      : warning,
  );
}
