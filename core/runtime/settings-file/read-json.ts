import { readFileSync } from "node:fs";
import JSON5 from "json5";
import { decodeText } from "#core/kernel/files/text-file.ts";

export type JsonFile = {
  value: unknown;
  text: string;
  /** The line in which a value begins, by its path: `schedules.0`. */
  lines: ReadonlyMap<string, number>;
  /** A sentence for each key that an object has twice. The parser keeps only the last. */
  repeats: readonly string[];
};

/** Comments, strings, punctuation and bare words. */
const tokens =
  /\/\/.*|\/\*[\s\S]*?\*\/|"(?:\\[\s\S]|[^"\\])*"|'(?:\\[\s\S]|[^'\\])*'|[{}[\]:,\n]|[^\s{}[\]:,/]+/g;
/** A block or an assignment as the first statement. */
const hcl = /^(?:\s*(?:#|\/\/)[^\n]*\n)*\s*[\w-]+\s*(?:"[^"\n]*"\s*)?[={]/;

/**
 * Reads a file that can contain secrets. Allows comments and trailing commas.
 * @throws Error with the position of a syntax error, but without the text, which the parser's own message would repeat.
 */
export function readJsonSettingsFile(file: string): JsonFile {
  const text = decodeText(readFileSync(file));
  try {
    return { value: JSON5.parse(text), text, ...scanKeyPositions(text) };
  } catch (error) {
    if (hcl.test(text))
      throw new Error("it is HCL, and Snapkeep only reads JSON. Write the same settings as JSON");
    const { lineNumber, columnNumber } = error as { lineNumber: number; columnNumber: number };
    throw new Error(`not valid JSON at line ${lineNumber}, column ${columnNumber}`);
  }
}

/** @param text has a valid syntax. */
function scanKeyPositions(text: string): Pick<JsonFile, "lines" | "repeats"> {
  const lines = new Map<string, number>();
  const repeats: string[] = [];
  /** The objects and lists around a token. `keys` null: a list. */
  const open: { at: string | number; keys: Map<string, number> | null; isNext: boolean }[] = [];
  let line = 1;
  for (const [token] of text.matchAll(tokens)) {
    const inner = open.at(-1);
    if (token === "}" || token === "]") open.pop();
    else if (token === "," && inner !== undefined) inner.isNext = true;
    else if (inner?.isNext && !/^[\n/]/.test(token)) {
      inner.isNext = false;
      inner.at = inner.keys === null ? Number(inner.at) + 1 : parseKeyToken(token);
      const path = open.map(({ at }) => at).join(".");
      const first = inner.keys?.get(path);
      if (first !== undefined) repeats.push(`${path} is set twice, in lines ${first} and ${line}`);
      inner.keys?.set(path, line);
      lines.set(path, line);
    }
    if (token === "{" || token === "[")
      open.push({ at: -1, keys: token === "{" ? new Map() : null, isNext: true });
    line += token.split("\n").length - 1;
  }
  return { lines, repeats };
}

const parseKeyToken = (token: string): string => Object.keys(JSON5.parse(`{${token}:0}`))[0] ?? token;
