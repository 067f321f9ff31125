import { cleanText } from "#core/kernel/clean-text.ts";
import type { Phrase } from "./contract.ts";

const nameCharsMax = 80;

/** The name of a key, folder or record. */
export const named = (text: string): Phrase => [{ text: cleanText(text, nameCharsMax), isName: true }];

/** Joins texts and phrases. */
export const say = (...parts: readonly (string | Phrase)[]): Phrase =>
  parts.flatMap((part) =>
    typeof part !== "string" ? part : part === "" ? [] : [{ text: part, isName: false }],
  );

export const textOf = (phrase: Phrase): string => phrase.map(({ text }) => text).join("");

export const withoutStop = (text: string): string => text.replace(/\.$/, "");
export const sentences = (...all: readonly string[]): string => all.filter((one) => one !== "").join(" ");

/** Like `sentences`, but names stay parts of their own. */
export const saySentences = (...all: readonly (string | Phrase)[]): Phrase =>
  all.filter((one) => one.length > 0).flatMap((one, at) => say(at === 0 ? "" : " ", one));
