import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import type { Phrase } from "./contract.ts";

const nameCharsMax = 80;

/** The name of a key, folder or record. */
export const toNamePhrase = (text: string): Phrase => [
  { text: toShortPrintableLine(text, nameCharsMax), isName: true },
];

/** Joins texts and phrases. */
export const buildPhrase = (...parts: readonly (string | Phrase)[]): Phrase =>
  parts.flatMap((part) =>
    typeof part !== "string" ? part : part === "" ? [] : [{ text: part, isName: false }],
  );

/** `a and b`, or `a, b and 3 more`. Each name is a part of its own, so that only names look like keys. */
export function joinPhraseList(items: readonly Phrase[], shownMax: number): Phrase {
  const more = items.length > shownMax ? [`${formatCount(items.length - shownMax)} more`] : [];
  return [...items.slice(0, shownMax), ...more].flatMap((item, at, shownItems) =>
    buildPhrase(at === 0 ? "" : at === shownItems.length - 1 ? " and " : ", ", item),
  );
}

export const toPlainText = (phrase: Phrase): string => phrase.map(({ text }) => text).join("");

export const stripFullStop = (text: string): string => text.replace(/\.$/, "");
export const joinSentences = (...texts: readonly string[]): string =>
  texts.filter((text) => text !== "").join(" ");

/** Like `joinSentences`, but names stay parts of their own. */
export const joinSentencePhrases = (...parts: readonly (string | Phrase)[]): Phrase =>
  parts.filter((part) => part.length > 0).flatMap((part, at) => buildPhrase(at === 0 ? "" : " ", part));
