// Browser-safe.
import { findJsonSecrets, isJson } from "./json-secrets.ts";
import { trimSpan } from "./label-values.ts";
import { findLabeledSecrets } from "./labeled-secrets.ts";
import { findSecretsByPattern, type TextSpan } from "./secret-shapes.ts";

/** JSON in a string of JSON is read as JSON down to this depth, and below that like any other text. */
const jsonDepthMax = 4;

/**
 * Finds the parts of a text that are secret by their name or their format, in linear time. Every view of a value or a field uses it.
 *
 * @returns spans in the order of the text. None is empty, and none touches another.
 */
export function findSecrets(text: string, depth = 0): TextSpan[] {
  if (depth < jsonDepthMax && isJson(text))
    return findJsonSecrets(text, (inner) => findSecrets(inner, depth + 1));
  const shaped = findSecretsByPattern(text).map((span) => trimSpan(text, span));
  return mergeSpans([...shaped, ...findLabeledSecrets(text)]);
}

function mergeSpans(spans: readonly TextSpan[]): TextSpan[] {
  const merged: [number, number][] = [];
  for (const [start, end] of spans.filter(([from, to]) => to > from).sort(([a], [b]) => a - b)) {
    const previous = merged.at(-1);
    if (previous !== undefined && start <= previous[1]) previous[1] = Math.max(previous[1], end);
    else merged.push([start, end]);
  }
  return merged;
}
