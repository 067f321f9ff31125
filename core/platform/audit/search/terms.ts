import type { AuditCluster, AuditOutcome, AuditToken, SentenceFacts } from "../contract.ts";
import { normalizeSearchText, parseSearchTerms } from "../reading/filter-sql.ts";
import { buildAuditSentence, getActionWording } from "../sentences/sentence.ts";
import { actionSynonyms, outcomesByWord } from "./synonyms.ts";

/** An entry matches a term if it has its text, or one of its keys, outcomes or IDs. */
export type AuditSearchTerm = {
  text: string;
  keys: string[];
  outcomes?: readonly AuditOutcome[];
  ids?: string[];
};
/** What the words of a search can stand for. */
export type SearchableNames = {
  actions: readonly string[];
  clusters: readonly AuditCluster[];
  tokens: readonly AuditToken[];
};

// The search table has an entry's action, cluster and API token as one word each, with a prefix that no usual word has.
export const toActionSearchKey = (action: string): string => `zza${Buffer.from(action).toString("hex")}`;
export const toClusterSearchKey = (id: string): string => `zzc${Buffer.from(id).toString("hex")}`;
const toTokenSearchKey = (id: string): string => `zzt${Buffer.from(id).toString("hex")}`;

/** The most words that can name an action or a cluster together. */
const nameWordsMax = 8;

/**
 * Divides a text at its spaces into terms that must all match: the longest runs of words that name actions or clusters,
 * the words for results, and the phrases between them. So `ada downloaded prod` has three terms, and `pay/token/key` has
 * one. The small words of a question such as `who deleted a snapshot?` are no terms: an empty result would suggest that
 * no user did it.
 */
export function toAuditSearchTerms(q: string, names: SearchableNames): AuditSearchTerm[] {
  const parts = q
    .split(/\s+/)
    .flatMap((part) => splitDatacenterLabel(part, names.clusters))
    .filter((part) => splitNormalizedText(part).length > 0);
  const findSearchKeys = createSearchKeyFinder(names);
  const terms: AuditSearchTerm[] = [];
  for (let from = 0; from < parts.length;) {
    const placeholderCount = countPlaceholderParts(parts.slice(from));
    if (placeholderCount > 0 && terms.length > 0) {
      from += placeholderCount;
      continue;
    }
    let to = Math.min(parts.length, from + nameWordsMax) + 1;
    let term: AuditSearchTerm;
    do {
      to -= 1;
      const text = parts.slice(from, to).join(" ");
      term = { text, keys: findSearchKeys(text, to === parts.length && parseSearchTerms(q).isOpen) };
    } while (term.keys.length === 0 && to > from + 1);
    const last = terms.at(-1);
    term.outcomes = outcomesByWord.get(splitNormalizedText(term.text).join(" ")) ?? [];
    if (last !== undefined && isPhrasePart(last) && isPlainTextTerm(term)) last.text += ` ${term.text}`;
    else {
      if (last !== undefined && isPhrasePart(last)) last.text = trimPhraseEnd(last.text);
      terms.push(term);
    }
    from = to;
  }
  const meaningfulTerms = terms.filter((term) => !isPlainTextTerm(term) || hasMeaning(term.text));
  return meaningfulTerms.length > 0 ? meaningfulTerms : terms;
}

const isPlainTextTerm = ({ keys, outcomes = [] }: AuditSearchTerm): boolean =>
  keys.length + outcomes.length === 0;

/** A phrase keeps the small words inside it, but doesn't begin with one. */
const isPhrasePart = (term: AuditSearchTerm): boolean => isPlainTextTerm(term) && hasMeaning(term.text);

/** `unpinned` for `unpinned a`, which stands before the name of an action. */
function trimPhraseEnd(phrase: string): string {
  const parts = phrase.split(" ");
  return parts.slice(0, parts.findLastIndex(hasMeaning) + 1).join(" ");
}

const placeholderNouns = new Set("acl folder key policy record role token".split(" "));

/** In `who restored a folder?`, the last two words stand for any name. @returns how many such parts come first. */
function countPlaceholderParts([article = "", ...parts]: readonly string[]): number {
  if (!/^an?$/i.test(article)) return 0;
  const end = parts.findIndex((part) => !placeholderNouns.has(splitNormalizedText(part).join(" ")));
  const nounCount = end === -1 ? parts.length : end;
  return nounCount === 0 ? 0 : nounCount + 1;
}

/** Sentences say `prod/dc1`, but entries store the two names apart. */
function splitDatacenterLabel(part: string, clusters: SearchableNames["clusters"]): string[] {
  const [, cluster = "", datacenter = ""] = /^([^/]+)\/([^/]+)$/.exec(part) ?? [];
  const isLabel = clusters.some(({ name }) =>
    ` ${normalizeSearchText(name)}`.endsWith(` ${normalizeSearchText(cluster)}`),
  );
  return isLabel ? [cluster, datacenter] : [part];
}

const splitNormalizedText = (text: string): string[] => parseSearchTerms(normalizeSearchText(text)).words;

/** These only name an action together with other words. */
const smallWords = new Set("as for from in not of on to up with".split(" "));
/** These never help to name one. */
const fillerWords = new Set(
  "a an and anyone anything are by did do does had has have is its or s someone something that the was were what when where which who".split(
    " ",
  ),
);
const isStopWord = (word: string): boolean => smallWords.has(word) || fillerWords.has(word);
const hasMeaning = (text: string): boolean => !splitNormalizedText(text).every(isStopWord);

/** The words that an action needs. `created or revoked` is one need with two choices. */
function groupWordsIntoNeeds(words: readonly string[]): number[][] {
  const needs: number[][] = [];
  for (const [at, word] of words.entries()) {
    if (fillerWords.has(word)) continue;
    if (words[at - 1] === "or") needs.at(-1)?.push(at);
    else needs.push([at]);
  }
  return needs;
}

function createSearchKeyFinder({ actions, clusters, tokens }: SearchableNames) {
  // A user's name also stands for the API tokens that they created.
  const namedObjects = [
    ...clusters.map(({ id, name }) => ({ id, name, key: toClusterSearchKey(id) })),
    ...tokens.map(({ id, creator }) => ({ id, name: creator ?? "", key: toTokenSearchKey(id) })),
  ].map((object) => ({ ...object, name: ` ${splitNormalizedText(object.name).join(" ")} ` }));
  return (text: string, isOpen: boolean): string[] => {
    const words = splitNormalizedText(text);
    const matchesWord = (vocabularyWord: string, word: string, at: number) =>
      word === vocabularyWord ||
      word === `${vocabularyWord}s` ||
      (isOpen && at === words.length - 1 && vocabularyWord.startsWith(word));
    const matchesAction = (action: string) =>
      groupWordsIntoNeeds(words).every((choices) =>
        choices.some((at) =>
          vocabularies
            .getOrInsertComputed(action, buildActionVocabulary)
            .some((vocabularyWord) => matchesWord(vocabularyWord, words[at] ?? "", at)),
        ),
      );
    // A filler at either end belongs to no name. At the end of the text, it can be the beginning of a word.
    const canNameAction =
      !words.every(isStopWord) &&
      !fillerWords.has(words[0] ?? "") &&
      (isOpen || !fillerWords.has(words.at(-1) ?? ""));
    const phrase = ` ${splitNormalizedText(text.replace(/\b['’]s\b/i, "")).join(" ")}${isOpen ? "" : " "}`;
    return [
      ...(canNameAction ? actions.filter(matchesAction).map(toActionSearchKey) : []),
      ...namedObjects.filter(({ id, name }) => id === text || name.includes(phrase)).map(({ key }) => key),
    ];
  };
}

/** An entry that says nothing but its action. */
export const blankEntry = {
  actorKind: "person",
  actorName: "",
  target: "",
  targetId: null,
  outcome: "ok",
  detail: null,
  changes: null,
} as const;
/** Entries whose sentences have different verbs for the same action. */
const samples: Omit<SentenceFacts, "action">[] = [
  blankEntry,
  { ...blankEntry, target: " (rollback of r)", changes: { before: {}, after: {} } },
];
const vocabularies = new Map<string, string[]>();

/** The words of an action's ID and of its sentences, with the verb in both tenses, and its other words. */
function buildActionVocabulary(action: string): string[] {
  const texts = samples.flatMap((sample) => {
    const entry = { ...sample, action };
    const parts = buildAuditSentence(entry).filter(
      ({ kind, text }) => kind === "words" && text !== entry.target,
    );
    return [getActionWording(entry).replace(/\{\w+\}/g, ""), ...parts.map(({ text }) => text)];
  });
  return [...new Set(splitNormalizedText([action, ...texts, actionSynonyms.get(action) ?? ""].join(" ")))];
}
