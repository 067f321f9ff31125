import { allOf, formatCount } from "#core/kernel/words.ts";
import type { Effect } from "#core/platform/approvals/index.ts";
import { type Loss, lossWords } from "./contract.ts";
import { toLost } from "./removal-view.ts";
import type { Lost } from "./rule.ts";
import type { RemovalRecord } from "./store.ts";

const nouns: Record<string, string> = {
  keys: "keys",
  nodes: "nodes",
  services: "service instances",
  acl: "ACL records",
  config: "config entries",
};

/**
 * `1,204 of 1,204 keys and 24 of 28 nodes`. Never contains names of keys, because it is sent to notification channels.
 */
export function lostWords(lost: readonly Lost[]): string {
  const words = lost.map(({ name, usual, left }) => {
    const noun = nouns[name] ?? "keys in a watched folder";
    return `${formatCount(usual - left)} of ${formatCount(usual)} ${noun}`;
  });
  return allOf(words);
}

/** Describes a confirmation to the user who must approve it. Later losses need a new confirmation. */
export const confirmedWords = (row: Pick<RemovalRecord, "lostJson">): Effect => ({
  text: `confirm that ${lostWords(toLost(row))} were removed on purpose`,
  state: toLost(row)
    .map(({ name }) => name)
    .sort()
    .join(" "),
});

/** The same for a loss. It needs a new request if its count changes. */
export const intendedWords = ({ id, count, parts }: Loss): Effect => ({
  text: `mark the loss of ${lossWords(parts)} as intended`,
  state: `${id} ${count}`,
});
