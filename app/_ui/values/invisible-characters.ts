/** Characters that change the direction, join or hide, and so make a text look like another. */
const deceiving = /[\u061C\u200B-\u200F\u2028-\u202E\u2060-\u2069\uFEFF\uFFF9-\uFFFB]/;
const unseen = new RegExp(`[\\u0000-\\u001F\\u007F-\\u009F]|${deceiving.source}`, "g");
export const invisibleInLinePattern = new RegExp(
  `[\\u0000-\\u0008\\u000B-\\u001F\\u007F-\\u009F]|${deceiving.source}`,
  "g",
);

/** Shows control characters as symbols (`␀ ␉ ␊`) and deceptive ones by number (`[U+202E]`). */
export function markInvisibleCharacters(text: string): string {
  return text.replace(unseen, toVisibleSymbol);
}

/** The same for a line of a value, where tabs stay. */
export function markInvisibleCharactersInLine(text: string): string {
  return text.replace(invisibleInLinePattern, toVisibleSymbol);
}

/** Shows the spaces at the start and the end of each part of a name, as in `shop /db_host `. */
export function markOuterSpaces(name: string): string {
  return name.replace(/(?<=^|\/)\s+|\s+(?=\/|$)/g, (spaces) => spaces.replace(/\s/g, toVisibleSymbol));
}

function toVisibleSymbol(character: string): string {
  const code = character.charCodeAt(0);
  if (code <= 0x20) return String.fromCharCode(0x2400 + code);
  if (code === 0x7f) return "␡";
  return `[U+${code.toString(16).toUpperCase().padStart(4, "0")}]`;
}
