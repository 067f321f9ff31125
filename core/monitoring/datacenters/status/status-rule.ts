import { formatUtcShort } from "#core/kernel/text/time-text.ts";
import type { DatacenterAction, DatacenterStatusKind, DatacenterTone, Phrase } from "../contract.ts";
import type { DatacenterSituation } from "./situation.ts";
import type { StatusText } from "./status-text.ts";

export type StatusRuleResult = StatusText & {
  tone: DatacenterTone;
  label: string;
  headline: Phrase;
  actions: DatacenterAction[];
};
/** Returns null if it doesn't apply. */
export type StatusRule = (situation: DatacenterSituation) => StatusRuleResult | null;
/** A status before its sentences are chosen. */
export type StatusDraft = StatusRuleResult & { kind: DatacenterStatusKind };

export const formatStatusTime = (at: string, { nowMs }: Pick<DatacenterSituation, "nowMs">): string =>
  `${formatUtcShort(at, nowMs)} UTC`;
