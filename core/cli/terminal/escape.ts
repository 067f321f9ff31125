/**
 * Characters that a terminal can interpret instead of showing: control characters (with ESC and C1), and Unicode
 * characters that reorder or hide text. Names in a snapshot can contain anything.
 */
const unsafeCharacters = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu;
const unsafeExceptTab = /[^\P{Cc}\t]|[\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu;

/** Returns a text on one line, with an escape for each character that a terminal could interpret. */
export function escapeForTerminal(text: string): string {
  return text.replace(unsafeCharacters, toEscape);
}

/** Like `escapeForTerminal`, but keeps tabs. For the lines of a value. */
export function escapeKeepingTabs(line: string): string {
  return line.replace(unsafeExceptTab, toEscape);
}

function toEscape(character: string): string {
  const shortEscape = { "\n": "\\n", "\r": "\\r", "\t": "\\t", "\u001b": "\\e" }[character];
  return shortEscape ?? `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
}
