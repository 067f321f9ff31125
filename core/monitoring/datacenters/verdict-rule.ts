import { utcShort } from "#core/kernel/time-words.ts";
import type { DatacenterAction, DatacenterVerdict, Phrase, Tone } from "./contract.ts";
import { saySentences, textOf } from "./phrase.ts";
import type { Situation } from "./situation.ts";

export type RuleResult = {
  tone: Tone;
  label: string;
  headline: Phrase;
  sentence: string;
  actions: DatacenterAction[];
};
/** Returns null if it doesn't apply. */
export type Rule = (situation: Situation) => RuleResult | null;

export const time = (at: string, { nowMs }: Pick<Situation, "nowMs">): string => `${utcShort(at, nowMs)} UTC`;

export function withSentences(
  verdict: DatacenterVerdict,
  ...more: readonly (string | Phrase)[]
): DatacenterVerdict {
  const sentenceParts = saySentences(verdict.sentenceParts, ...more);
  return { ...verdict, sentence: textOf(sentenceParts), sentenceParts };
}
