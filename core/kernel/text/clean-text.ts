const textCharsMax = 600;
/** Text after this many characters is ignored. */
export const readCharsMax = 64 * 1024;

/** Control characters, and invisible characters that reorder or hide the text around them. */
const invisible = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu;

/** Returns a server's text as one line, short enough for a screen. */
export function toShortPrintableLine(text: string, charsMax = textCharsMax): string {
  const line = text.slice(0, readCharsMax).replace(invisible, " ").replace(/\s+/g, " ").trim();
  if (line.length <= charsMax) return line;
  // The cut can fall between the two halves of a surrogate pair.
  return `${line.slice(0, charsMax).replace(/\p{Cs}$/u, "")}…`;
}

/** At most `charsMax` characters, including the ellipsis. The cut can fall between the two halves of a surrogate pair. */
export const shortenText = (text: string, charsMax: number): string =>
  text.length <= charsMax ? text : `${text.slice(0, charsMax - 1).replace(/\p{Cs}$/u, "")}…`;
