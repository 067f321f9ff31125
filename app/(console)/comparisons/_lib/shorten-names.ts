// Shortens names that stand together in a list, and keeps the places in which they differ.
import { sumBy } from "#core/kernel/collections/sum.ts";

/** `columns`: how many letters of a monospaced font fit into its line. */
export type NameToFit = { text: string; columns: number };

const separator = /[\s/._:=@-]/;
/** CJK and emoji take two columns. Control characters are shown with their names. */
const countColumns = (letter: string): number =>
  letter < "\u1100" ? 1 : /[\u2400-\u2421]/.test(letter) ? 3 : 2;
const sumColumns = (letters: readonly string[]): number => sumBy(letters, (letter) => countColumns(letter));

/** For each of the sorted names, the positions at which it first differs from each of those before it. */
function listForksWithEarlierNames(names: readonly (readonly string[])[]): number[][] {
  let forks: number[] = [];
  return names.map((letters, index) => {
    const previous = names[index - 1];
    if (previous === undefined) return forks;
    let shared = 0;
    while (shared < letters.length && letters[shared] === previous[shared]) shared += 1;
    forks = [...forks.filter((fork) => fork < shared), shared];
    return forks;
  });
}

/**
 * The lower a letter's rank, the longer it is kept. First come the words that tell the name from others, and its last
 * part. Then come the folders around those words, the innermost first, and at last both ends of the name.
 */
function rankLetters(letters: readonly string[], forks: readonly number[]): number[] {
  const last = letters.length - 1;
  const lastSlash = letters.lastIndexOf("/", last - 1);
  const ranks = letters.map((_, at) =>
    at >= lastSlash ? (last - at + 1) / 4 : 1e9 + Math.min(at, last - at),
  );
  for (const [order, fork] of forks.toSorted((a, b) => b - a).entries()) {
    const start = Math.min(fork, last);
    for (const step of [-1, 1]) {
      let isInWord = true;
      for (let at = start; at >= 0 && at <= last; at += step) {
        const letter = letters[at] ?? "";
        ranks[at] = Math.min(ranks[at] ?? 0, Math.abs(at - start) + (isInWord ? 0 : 1e4 * (order + 1)));
        if (at === start) continue;
        if (letter === "/") break;
        isInWord &&= !separator.test(letter);
      }
    }
  }
  return ranks;
}

function shortenName(letters: readonly string[], forks: readonly number[], columns: number): string {
  const ranks = rankLetters(letters, forks);
  const isKept = letters.map(() => false);
  // Each gap takes one column for its ellipsis. At first, the whole name is one gap.
  let usedColumns = 1;
  for (const at of [...letters.keys()].sort((a, b) => (ranks[a] ?? 0) - (ranks[b] ?? 0))) {
    const gapsBeside = Number(isKept[at - 1] === false) + Number(isKept[at + 1] === false);
    usedColumns += countColumns(letters[at] ?? "") + gapsBeside - 1;
    if (usedColumns > columns) break;
    isKept[at] = true;
  }
  return letters.map((letter, at) => (isKept[at] ? letter : isKept[at - 1] === false ? "" : "…")).join("");
}

/** `web/loadbalancer/servers/0/url` becomes `web/loadb…/0/url`. Very similar names can still end up the same. */
export function shortenNames(names: readonly NameToFit[]): string[] {
  const sorted = names
    .map(({ text, columns }, position) => ({ text, columns, position, letters: [...text] }))
    .sort((a, b) => Number(a.text > b.text) - Number(a.text < b.text));
  const spellings = sorted.map(({ letters }) => letters);
  const earlierForks = listForksWithEarlierNames(spellings);
  const laterForks = listForksWithEarlierNames(spellings.toReversed()).reverse();
  const texts = names.map(({ text }) => text);
  for (const [index, { letters, columns, position }] of sorted.entries()) {
    if (sumColumns(letters) <= columns) continue;
    const forks = [...(earlierForks[index] ?? []), ...(laterForks[index] ?? [])];
    texts[position] = shortenName(letters, forks, columns);
  }
  return texts;
}
