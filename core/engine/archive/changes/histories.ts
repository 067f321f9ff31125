// In a datacenter that only moves forward, a raft index never changes its meaning. If Monday's snapshot ends at index 100
// and has `password` from index 90, then Tuesday's can have it from index 90 or from above 100, but not from index 40.
import type { ContentsIndex } from "../contents-index/open.ts";
import { getLongKeyStart } from "../contents-index/short-key.ts";
import type { RecordKind } from "../records/visitor.ts";
import { type KeyReadPosition, walkKeyChanges } from "./key-changes.ts";
import { type RecordVersion, readIndexRecords, toRecordVersion } from "./records.ts";

/** A snapshot's contents, and the raft index in its meta.json. */
export type SnapshotHistory = { index: ContentsIndex; raftIndex: number };
type HistoryComparison = {
  /** How many records and tables of the later snapshot have an index that the earlier one rules out. */
  contradictions: number;
  /** The two histories share no write above this raft index. */
  highestFork: number;
};

/** Besides keys. The rule doesn't hold for the catalog. */
const judgedKinds = ["acl-token", "acl-policy", "config-entry", "index"] as const;
const configTable = "config-entries";
const judgedTables: readonly string[] = ["acl-tokens", "acl-policies", configTable];

/** Records without a name share one identity. That of a config entry ends with its name. */
const hasName = (identity: string): boolean => identity !== "" && !identity.endsWith("/");
const hasModifyIndex = ({ modified }: RecordVersion): boolean => modified > 0;

/**
 * Compares the indexes of two snapshots of a datacenter. The later one must not be stale.
 * @throws ContentsIndexError if an index is damaged
 */
export async function compareHistories(
  earlier: SnapshotHistory,
  later: SnapshotHistory,
): Promise<HistoryComparison> {
  let contradictions = 0;
  let highestFork = Math.min(earlier.raftIndex, later.raftIndex);
  const contradictsEarlierSnapshot = (index: number, before: number | undefined): boolean =>
    index > 0 && index <= earlier.raftIndex && index !== before;

  function checkRecordForFork(
    kind: RecordKind,
    laterVersion: RecordVersion,
    earlierVersion: RecordVersion | undefined,
  ): void {
    if (!hasModifyIndex(laterVersion) || (earlierVersion !== undefined && !hasModifyIndex(earlierVersion)))
      return;
    if (
      contradictsEarlierSnapshot(laterVersion.created, earlierVersion?.created) ||
      contradictsEarlierSnapshot(laterVersion.modified, earlierVersion?.modified)
    )
      contradictions += 1;
    if (earlierVersion === undefined || kind === "index") return;
    // Of two versions, the later one is from after the fork. Equal ones prove nothing: a job can hit an index twice.
    if (earlierVersion.created !== laterVersion.created || earlierVersion.modified !== laterVersion.modified)
      highestFork = Math.min(highestFork, Math.max(earlierVersion.modified, laterVersion.modified) - 1);
  }

  /**
   * A restarted server can drop config entries that the others keep. Its snapshot then lacks entries, or has them from
   * an earlier write. Once a user has written them again, their CreateIndex differs between the servers.
   */
  function countConfigContradiction(
    laterVersion: RecordVersion,
    earlierVersion: RecordVersion | undefined,
  ): void {
    if (
      earlierVersion !== undefined &&
      hasModifyIndex(laterVersion) &&
      laterVersion.modified < earlierVersion.modified
    )
      contradictions += 1;
  }

  await walkKeyChanges(earlier.index.kv, later.index.kv, (change, key, earlierVersion) => {
    // The index of an earlier version lists a long key under another name.
    if (change === "removed" || (change === "added" && getLongKeyStart(key.block.key(key.at)) !== null))
      return;
    checkRecordForFork("kv", toKeyVersion(key), earlierVersion && toKeyVersion(earlierVersion));
  });
  for (const kind of judgedKinds) {
    const before = new Map<string, RecordVersion>();
    // Consul gives a legacy token its AccessorID later, and keeps its CreateIndex.
    const createdWithoutName = new Set<number>();
    for await (const [name, version] of readRecordVersions(earlier.index, kind))
      if (hasName(name)) before.set(name, version);
      else createdWithoutName.add(version.created);
    for await (const [name, version] of readRecordVersions(later.index, kind))
      if (kind === "config-entry" || name === configTable)
        countConfigContradiction(version, before.get(name));
      else if (hasName(name) && !createdWithoutName.has(version.created))
        checkRecordForFork(kind, version, before.get(name));
  }
  return { contradictions, highestFork };
}

const toKeyVersion = ({ marks, at }: KeyReadPosition): RecordVersion => ({
  created: marks.createIndexes[at] ?? 0,
  modified: marks.modifyIndexes[at] ?? 0,
});

async function* readRecordVersions(
  index: ContentsIndex,
  kind: RecordKind,
): AsyncGenerator<[string, RecordVersion]> {
  const isTable = kind === "index";
  for await (const { identity, fields } of readIndexRecords(
    index,
    kind,
    (name) => !isTable || judgedTables.includes(name),
  )) {
    // A config entry that is written again in another letter case is the same one.
    yield [
      identity.toLowerCase(),
      isTable ? { created: 0, modified: Number(fields.Value) } : toRecordVersion(fields),
    ];
  }
}
