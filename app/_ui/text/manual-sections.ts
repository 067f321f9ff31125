import { filterRows } from "../table/arrange.ts";

/** A heading of the manual, with the title of its page. */
export type ManualSection = { href: string; heading: string; page: string };

/** The sections whose heading has all words, and then those that also need the title of their page. */
export function findSections(sections: readonly ManualSection[], words: string): ManualSection[] {
  const byHeading = filterRows(sections, words, ({ heading }) => heading);
  const withPage = filterRows(sections, words, ({ heading, page }) => `${heading} ${page}`);
  return [...new Set([...byHeading.toSorted((a, b) => a.heading.length - b.heading.length), ...withPage])];
}
