import { readCharsMax, toShortPrintableLine } from "#core/kernel/text/clean-text.ts";

/**
 * The title of an HTML page.
 * @returns null if the text isn't a page; an empty text for a page without a title or heading.
 */
export function extractHtmlTitle(text: string): string | null {
  const start = text.slice(0, readCharsMax);
  if (!/^\s*<(?:!doctype|!--|\?xml|html|head|body|title|center|h1)\b/i.test(start)) return null;
  for (const tag of ["title", "h1", "h2"]) {
    const inside = new RegExp(`<${tag}\\b[^>]*>([^]*?)</${tag}\\s*>`, "i").exec(start)?.[1] ?? "";
    const title = toShortPrintableLine(stripMarkup(inside), 120);
    if (title !== "") return title;
  }
  return "";
}

const entities: Record<string, string> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'", nbsp: " " };

function stripMarkup(html: string): string {
  return html
    .replace(/<[^>]*>/g, " ")
    .replace(/&#(\d{1,6});/g, (_, digits: string) => fromCodePoint(Number(digits)))
    .replace(/&([a-z]{2,6});/gi, (whole, name: string) => entities[name.toLowerCase()] ?? whole);
}

function fromCodePoint(code: number): string {
  return code <= 0x10ffff ? String.fromCodePoint(code) : " ";
}
