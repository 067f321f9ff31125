import { ContentsQueryError } from "./errors.ts";

/** A pattern over the bytes of a key. */
export type Glob = {
  /** The start of every match. */
  readonly head: Buffer;
  /** Whether the bytes from `start` to `end` match. Keys are matched in place. */
  readonly matches: (bytes: Uint8Array, start: number, end: number) => boolean;
};

const patternCharsMax = 512;
const anyBytes = 256;
const oneCharacter = 257;

/**
 * `*` matches any bytes, including "/", and `?` matches one character. `\` escapes `*`, `?`, a space and itself, and is
 * otherwise text, as in `win\path`. The pattern must match the whole key. Without `*` and `?`, it is a prefix. Case-sensitive.
 *
 * @throws ContentsQueryError if it has more than 512 characters
 */
export function parseGlob(pattern: string): Glob {
  if (pattern.length > patternCharsMax) {
    throw new ContentsQueryError("pattern", `A pattern has at most ${patternCharsMax} characters.`);
  }
  const codes = toCodes(pattern);
  const firstWild = codes.findIndex((code) => code >= anyBytes);
  const head = Buffer.from(firstWild < 0 ? codes : codes.slice(0, firstWild));
  if (firstWild < 0) codes.push(anyBytes);
  const rest = Uint16Array.from(codes.slice(head.length));
  return {
    head,
    matches: (bytes, start, end) =>
      startsWithHead(bytes, start, end, head) && matchRest(rest, bytes, start + head.length, end),
  };
}

function toCodes(pattern: string): number[] {
  const codes: number[] = [];
  const characters = [...pattern];
  for (let i = 0; i < characters.length; i += 1) {
    const character = characters[i] ?? "";
    if (character === "*") {
      if (codes.at(-1) !== anyBytes) codes.push(anyBytes);
    } else if (character === "?") {
      codes.push(oneCharacter);
    } else {
      const isEscaped = character === "\\" && /^[*?\\\s]$/.test(characters[i + 1] ?? "");
      if (isEscaped) i += 1;
      codes.push(...Buffer.from(characters[i] ?? "", "utf8"));
    }
  }
  return codes;
}

function startsWithHead(bytes: Uint8Array, start: number, end: number, head: Uint8Array): boolean {
  if (end - start < head.length) return false;
  for (let i = 0; i < head.length; i += 1) if (bytes[start + i] !== head[i]) return false;
  return true;
}

/**
 * Only returns to the last `*`, which is enough. The time is therefore at most the key's length times the pattern's
 * length.
 */
function matchRest(codes: Uint16Array, bytes: Uint8Array, start: number, end: number): boolean {
  let at = start;
  let code = 0;
  let starCode = -1;
  let starAt = 0;
  while (at < end) {
    const patternCode = codes[code];
    if (patternCode === anyBytes) {
      starCode = code;
      starAt = at;
      code += 1;
    } else if (patternCode === oneCharacter) {
      at = skipCharacter(bytes, at, end);
      code += 1;
    } else if (patternCode === bytes[at]) {
      at += 1;
      code += 1;
    } else if (starCode >= 0) {
      starAt += 1;
      at = starAt;
      code = starCode + 1;
    } else {
      return false;
    }
  }
  while (codes[code] === anyBytes) code += 1;
  return code === codes.length;
}

/** Skips one byte and its continuation bytes in UTF-8. */
function skipCharacter(bytes: Uint8Array, at: number, end: number): number {
  let next = at + 1;
  while (next < end && ((bytes[next] ?? 0) & 0xc0) === 0x80) next += 1;
  return next;
}
