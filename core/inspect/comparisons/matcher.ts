import type { z } from "zod";
import { parseGlob, shortenLongKey } from "#core/engine/archive/contents-index/index.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { createFieldError } from "#core/kernel/errors.ts";
import { differenceChanges, type differencesInput } from "./contract.ts";

type Filter = Pick<z.output<typeof differencesInput>, "kind" | "changes" | "pattern" | "churn">;

/** Creates the filter of a page. @throws AppError `invalid_input`. */
export function createDifferenceMatcher({
  kind,
  changes,
  pattern = "",
  churn,
}: Filter): (line: DifferenceLine) => boolean {
  const changeTypes = parseChangeTypes(changes);
  const isNamed = kind === "kv" ? createKeyMatcher(pattern) : createIdentityMatcher(pattern);
  return (line) =>
    (churn || !line.churn) && (changeTypes === null || changeTypes.has(line.change)) && isNamed(line);
}

function parseChangeTypes(text: string | undefined): ReadonlySet<string> | null {
  if (text === undefined || text === "") return null;
  const names = text.split(",");
  const unknownName = names.find((name) => !differenceChanges.some((change) => change === name));
  if (unknownName === undefined) return new Set(names);
  throw createFieldError("changes", `Unknown change type "${unknownName}".`);
}

function createKeyMatcher(pattern: string): (line: DifferenceLine) => boolean {
  if (pattern === "") return () => true;
  if (pattern.length > 512) throw createFieldError("pattern", "Patterns can have up to 512 characters.");
  const glob = parseGlob(pattern);
  return (line) => {
    const key = shortenLongKey(Buffer.from(line.id, "base64url"));
    return glob.matches(key, 0, key.length);
  };
}

function createIdentityMatcher(searchText: string): (line: DifferenceLine) => boolean {
  const lower = searchText.toLowerCase();
  return (line) => line.id.toLowerCase().includes(lower);
}
