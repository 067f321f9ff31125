import type { MarkedText } from "./manual-sections.ts";
import css from "./marked.module.css";

/** A line that a search has found, with the matching words in bold. */
export function HighlightedText({ text }: { text: MarkedText }) {
  return text.map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a text never move.
      <mark key={index} className={css.mark}>
        {part}
      </mark>
    ),
  );
}
