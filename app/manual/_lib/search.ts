import type { ManualSection, MarkedText } from "#app/_ui/text/manual-sections.ts";
import { buildSearchPatterns } from "./search-words.ts";
import { listSectionLines, type Section } from "./sections.ts";

export const resultsMax = 20;
const lineCharsMax = 160;
/** How much of a long line stays before its first match. */
const leadChars = 40;

const matchesPattern = (text: string, word: RegExp): boolean => text.search(word) >= 0;
const countMatches = (text: string, word: RegExp): number => text.match(word)?.length ?? 0;

/**
 * The sections that have all words: first those with all of them in the heading, then the others by how much they say
 * about them. If none has all, those with the most words, which must be more than half. There is no index, so an idle server keeps nothing in memory.
 */
export function searchSections(sections: readonly Section[], typed: string): ManualSection[] {
  const words = buildSearchPatterns(typed);
  if (words.length === 0) return [];
  const sectionsByWordCount = Map.groupBy(sections, (section) => countMatchingPatterns(section, words));
  const wordCount = Math.max(...sectionsByWordCount.keys());
  if (wordCount <= words.length / 2) return [];
  return (sectionsByWordCount.get(wordCount) ?? [])
    .map((section) => ({
      section,
      isInHeading: words.every((word) => matchesPattern(section.heading, word)),
      score: scoreSection(section, words),
    }))
    .sort((a, b) => Number(b.isInHeading) - Number(a.isInHeading) || b.score - a.score)
    .slice(0, resultsMax)
    .map(({ section }) => {
      const { href, heading, page } = section;
      return { href, heading, page, line: buildBestMatchExcerpt(section, words) };
    });
}

/** The title of the page only adds to a word that the section has itself. */
function countMatchingPatterns({ heading, page, text }: Section, words: readonly RegExp[]): number {
  const otherWords = words.filter((word) => !matchesPattern(heading, word) && !matchesPattern(text, word));
  if (otherWords.length === words.length) return 0;
  return words.length - otherWords.filter((word) => !matchesPattern(page, word)).length;
}

const buildPhrasePattern = (words: readonly RegExp[]): RegExp =>
  new RegExp(words.map(({ source }) => source).join("[^a-z0-9]{1,4}"), "gi");

/**
 * Repeating a word counts less each time, and less in a long text. Words that follow each other count more. A table's
 * row that starts with them explains them, as it does for a setting or an error message.
 */
function scoreSection({ heading, page, text }: Section, words: readonly RegExp[]): number {
  const phrase = buildPhrasePattern(words);
  const hasOwnRow = matchesPattern(text, new RegExp(`^\\| [\`*]*${phrase.source}`, "im"));
  const scoreInText = (word: RegExp): number => {
    const count = countMatches(text, word);
    return count / (count + 1 + text.length / 2_000);
  };
  const scoreInHeading = (word: RegExp): number =>
    matchesPattern(heading, word) ? 0.5 + 1 / heading.split(" ").length : 0;
  const scores = words.map(
    (word) => scoreInHeading(word) + (matchesPattern(page, word) ? 0.3 : 0) + scoreInText(word),
  );
  return scores.reduce((sum, score) => sum + score, 0) + 2 * scoreInText(phrase) + (hasOwnRow ? 1 : 0);
}

/** The first line with the most words. If only the heading has them, that is the start of the section. */
function buildBestMatchExcerpt(section: Section, words: readonly RegExp[]): MarkedText {
  const lines = listSectionLines(section);
  const wanted = [...words, buildPhrasePattern(words)];
  const counts = lines.map((line) => wanted.filter((word) => matchesPattern(line, word)).length);
  const line = lines[counts.indexOf(Math.max(...counts))] ?? "";
  const anyWord = new RegExp(`(${words.map(({ source }) => source).join("|")})`, "i");
  return truncateAroundMatch(line, line.search(anyWord)).split(anyWord);
}

/** Cuts between words, around the match at `at`. */
function truncateAroundMatch(line: string, at: number): string {
  const from = Math.min(at - leadChars, line.length - lineCharsMax);
  const rest = from > 0 ? `… ${line.slice(line.lastIndexOf(" ", from) + 1)}` : line;
  const end = rest.indexOf(" ", lineCharsMax);
  return end < 0 ? rest : `${rest.slice(0, end)} …`;
}
