import type { ManualSection } from "#app/_ui/text/manual-sections.ts";
import { renderManualMarkdown, toManualHref } from "./render.ts";

/** `text` is the Markdown up to the next heading, without the addresses of links. */
export type Section = Omit<ManualSection, "line"> & { text: string };

/** A block of code comes first, because its comments look like headings. */
const codeOrHeading = /^```[\s\S]*?^```|^#+ .+/gm;

/** Renders only the headings, which is much faster than the whole page. */
export function splitIntoSections(file: string, markdown: string): Section[] {
  const starts = [...markdown.matchAll(codeOrHeading)].filter(([line]) => line.startsWith("#"));
  const { headings } = renderManualMarkdown(file, starts.map(([line]) => line).join("\n"));
  const texts = starts.map((start, at) =>
    markdown.slice(start.index + start[0].length, starts[at + 1]?.index),
  );
  return headings.map(({ id, text, depth }, at) => ({
    href: depth === 1 ? toManualHref(file) : `${toManualHref(file)}#${id}`,
    heading: text,
    page: headings[0]?.text ?? "",
    text: (texts[at] ?? "").replaceAll(/!?\[([^[\]]*)\]\([^)]*\)/g, "$1"),
  }));
}

/** The lines of a section as a reader sees them: sentences and rows of tables, and after those the lines of code. */
export function listSectionLines({ text }: Section): string[] {
  const blocks = text.split(/^ *```.*/m);
  const prose = blocks.filter((_, at) => at % 2 === 0).flatMap(splitSentences);
  const code = blocks.filter((_, at) => at % 2 === 1).flatMap((block) => block.split("\n"));
  return [...prose, ...code]
    .map((line) => line.replaceAll(/\s+/g, " ").trim())
    .filter((line) => /\w/.test(line));
}

const splitSentences = (markdown: string): string[] =>
  markdown
    // The head of a table says nothing without its rows.
    .replaceAll(/^\|.*\n\|-.*/gm, "")
    .replaceAll(/`([^`]*)`|\*/g, "$1")
    .split(/\n(?:\s*\n|\| | *(?:-|\d+\.) )/)
    .flatMap((block) =>
      / \|$/m.test(block)
        ? block
            .split(/ ?\|(?: |$)/m)
            .filter((cell) => cell.trim() !== "")
            .join(" · ")
        : block.split(/(?<=[.?])\s+(?=[A-Z])/),
    );
