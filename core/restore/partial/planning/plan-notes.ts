import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";

export type PlanNotes = {
  /** Names of locks that are left out. */
  locks: readonly string[];
  liveOnly: number;
  /** Existing keys that were only selected in case they are missing. */
  left: number;
  elsewhere: number;
  /** Names of keys that several namespaces or partitions have. */
  ambiguous: readonly string[];
  /**
   * Names of keys that are left out, because the token can't read them, because only a path would support them, or
   * because no way does.
   */
  hidden: readonly string[];
  refused: readonly string[];
  unreachable: readonly string[];
  missing: readonly string[];
  /** Keys of a loss that another snapshot than its own lacks. Only their hashes are known. */
  absentLostKeys: number;
  emptyPrefixes: readonly string[];
  /** Records without check-and-set in Consul. */
  withoutCas: number;
  /** Sentences about records that are left out. */
  records: string[];
};

const formatKeyCount = (count: number, singular: string, plural: string): string =>
  formatCountWithNoun(count, `key ${singular}`, `keys ${plural}`);

export const quotedNamesMax = 10;

/** `"a", "b", 3 more`. @param count of all names, if these are only the first */
export function formatQuotedNames(names: readonly string[], count = names.length): string {
  const remainingCount = count - quotedNamesMax;
  const quotedNameList = names.slice(0, quotedNamesMax).map((name) => JSON.stringify(name));
  return [
    ...quotedNameList,
    ...(remainingCount > 0 ? [`${remainingCount.toLocaleString("en-US")} more`] : []),
  ].join(", ");
}

/** `3 keys are left out, <why>: "a", "b", "c".` */
export const describeLeftOutKeys = (names: readonly string[], reason: string): string =>
  `${formatKeyCount(names.length, "is", "are")} not included, ${reason}: ${formatQuotedNames(names)}.`;

const describeLeftOutLocks = (locks: readonly string[]): string =>
  `${describeLeftOutKeys(locks, "because locks aren't data")} A key counts as a lock if a session holds it now or in the snapshot, or if it is a released lock or a semaphore of Consul. To restore a lock anyway, select it by its full name.`;

/** Describes what the plan leaves out and what users might not expect, one sentence each. */
export function formatPlanNotes(notes: PlanNotes): string[] {
  const { locks, liveOnly, left: existingCount, elsewhere, missing, emptyPrefixes, withoutCas } = notes;
  const { ambiguous, hidden, refused, unreachable, absentLostKeys } = notes;
  const lines: [number, string][] = [
    [locks.length, describeLeftOutLocks(locks)],
    [
      liveOnly,
      `${formatKeyCount(liveOnly, "exists", "exist")} only in the live data. A partial restore doesn't delete or change them.`,
    ],
    [
      existingCount,
      `${formatKeyCount(existingCount, "still exists", "still exist")} in the live data and won't be changed.`,
    ],
    [
      missing.length,
      `${formatKeyCount(missing.length, "you selected isn't", "you selected aren't")} in the snapshot.`,
    ],
    [
      absentLostKeys,
      `${formatKeyCount(absentLostKeys, "from this loss isn't", "from this loss aren't")} in the snapshot.`,
    ],
    [emptyPrefixes.length, `The snapshot has no keys that start with ${formatQuotedNames(emptyPrefixes)}.`],
    [hidden.length, describeLeftOutKeys(hidden, "because the ACL token can't read their current value")],
    [
      refused.length,
      `${describeLeftOutKeys(refused, "because Consul doesn't accept their names")} Set disable_kv_key_validation on the Consul agent that Snapkeep connects to, or restore the whole snapshot.`,
    ],
    [
      unreachable.length,
      `${describeLeftOutKeys(unreachable, "because Consul's API can't write such a name or a value of this size")} These keys need a full restore.`,
    ],
    [
      ambiguous.length,
      describeLeftOutKeys(
        ambiguous,
        "because partial restores don't support keys that several Enterprise namespaces or partitions have",
      ),
    ],
    [
      elsewhere,
      `${formatKeyCount(elsewhere, "is", "are")} not included, because they are in Enterprise namespaces or partitions.`,
    ],
  ];
  // What is left out matters more than a race that is rare.
  const raceNotes =
    withoutCas > 0
      ? [
          "Consul has no check-and-set for ACL records, prepared queries and intentions. A change made at the same moment could be overwritten.",
        ]
      : [];
  return [...lines.filter(([count]) => count > 0).map(([, text]) => text), ...notes.records, ...raceNotes];
}
