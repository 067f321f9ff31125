import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { Phrase } from "../contract.ts";
import { buildPhrase, joinSentencePhrases, toPlainText } from "../phrase.ts";

/** What a status could say below its headline. */
export type StatusText = {
  /** An error of Consul or of the connection, which is never shortened. */
  error?: string | null;
  /** Single sentences, the most important one first. Empty ones are skipped. */
  statements: readonly (string | Phrase)[];
  /** Other open problems, as clauses: "there are 2 more losses". */
  otherProblems?: readonly (string | Phrase)[];
};

const wordsMax = 45;

/** For a text that was written for an alert or a form, which show all of it. */
export const splitSentences = (text: string): string[] => ensureFullStop(text).split(/(?<=\.) (?=[A-Z])/);

/**
 * At most two sentences after the error. Other problems get the second one, so that a detail never hides them.
 * Otherwise, it is the next statement, if that fits.
 */
export function buildTextBelowHeadline({ error, statements, otherProblems = [] }: StatusText): Phrase {
  const [first = "", next = ""] = statements.filter((statement) => statement.length > 0);
  const fits = toPlainText(joinSentencePhrases(first, next)).split(" ").length <= wordsMax;
  const clauses = otherProblems.flatMap((clause, at) => buildPhrase(at === 0 ? "Also, " : ", and ", clause));
  const second = clauses.length > 0 ? buildPhrase(clauses, ".") : fits ? next : "";
  return joinSentencePhrases(ensureFullStop(error ?? ""), first, second);
}
