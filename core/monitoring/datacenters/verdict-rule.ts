import { formatUtcShort } from "#core/kernel/time-words.ts";
import type { DatacenterAction, Phrase, Tone, VerdictKind } from "./contract.ts";
import type { Situation } from "./situation.ts";
import type { StatusText } from "./verdict-text.ts";

export type RuleResult = StatusText & {
  tone: Tone;
  label: string;
  headline: Phrase;
  actions: DatacenterAction[];
};
/** Returns null if it doesn't apply. */
export type Rule = (situation: Situation) => RuleResult | null;
/** A status before its sentences are chosen. */
export type Draft = RuleResult & { kind: VerdictKind };

export const formatStatusTime = (at: string, { nowMs }: Pick<Situation, "nowMs">): string =>
  `${formatUtcShort(at, nowMs)} UTC`;
