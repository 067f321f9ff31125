import { maskMark, maskPattern } from "./display-text.ts";
import type { TextDiffLine } from "./text-diff-rows.ts";

type Parts = TextDiffLine["parts"];

/** A comparison of words can end a changed part inside a mask. This marks each such mask as a whole. */
export function markWholeMasks(parts: Parts): Parts {
  if (!parts.some(({ text }) => text.includes(maskMark))) return parts;
  const line = parts.map(({ text }) => text).join("");
  const isMarked = parts.flatMap(({ text, marked }) => Array<boolean>(text.length).fill(marked));
  for (const { index, 0: mask } of line.matchAll(maskPattern)) {
    const end = index + mask.length;
    if (isMarked.slice(index, end).includes(true)) isMarked.fill(true, index, end);
  }
  const wholeParts: Parts[number][] = [];
  for (let start = 0, end = 0; start < line.length; start = end) {
    const marked = isMarked[start] === true;
    const next = isMarked.indexOf(!marked, start);
    end = next < 0 ? line.length : next;
    wholeParts.push({ text: line.slice(start, end), marked });
  }
  return wholeParts;
}
