// After a datacenter went back, a snapshot and the live data share their history up to a raft index, the fork. Above it,
// both have used the same indexes for different writes. So only the fork tells an old value from a later hotfix.
import {
  compareHistories,
  createNameSet,
  listIndexedKeys,
  readIndexRecords,
  rootFolder,
  type SnapshotHistory,
  toRecordVersion,
} from "#core/engine/archive/changes/index.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { restorableKinds } from "#core/restore/partial/contract.ts";
import { toKindAndIdentity, type WrittenItem } from "#core/restore/partial/index.ts";
import type { DifferenceFate } from "./contract.ts";
import type { DifferenceFocusRules } from "./focus.ts";
import { toRestorableKind } from "./left-out.ts";

/**
 * @param survivorIndex the highest raft index of the servers that came back from an outage, if all are known
 * @param earlierHistory what the datacenter had before its index fell, if that was before the snapshot. A file from that time
 *   brings back old values with higher indexes than the snapshot's, and those are no hotfixes.
 * @param ownWrites what partial restores and undos have written since the snapshot. They give old values new indexes, too.
 * @param fallenIndex the raft index that the datacenter had when Snapkeep saw that it went back
 */
export async function buildLostWriteRules(
  snapshot: SnapshotHistory,
  live: SnapshotHistory,
  survivorIndex: number | null,
  earlierHistory: SnapshotHistory | null = null,
  ownWrites: readonly Pick<WrittenItem, "kind" | "id" | "index">[] = [],
  fallenIndex = Number.POSITIVE_INFINITY,
): Promise<DifferenceFocusRules> {
  const { highestFork } = await compareHistories(snapshot, live);
  // A survivor that is ahead of the snapshot has later writes, which must stay.
  const fork = Math.min(survivorIndex ?? 0, snapshot.raftIndex);
  const hasFork = survivorIndex !== null && fork <= highestFork;
  const [low, high] = hasFork ? [fork, fork] : [0, highestFork];
  const highestOld = Math.max(
    high,
    earlierHistory ? (await compareHistories(earlierHistory, live)).highestFork : 0,
  );
  const wasCreatedLater = await buildCreatedAfterTest(high, [snapshot, live]);
  const hasMovedOn = fallenIndex < high && !(await shareKeyWriteAfter(fallenIndex, snapshot, live));
  const ownIndexes = new Set(
    ownWrites.map(({ kind, id, index }) => `${index} ${toKindAndIdentity(kind, id)}`),
  );
  // If the index of Snapkeep's write is unknown, any write may be that one.
  const isOwnWrite = ({ kind, id, after }: DifferenceLine): boolean =>
    [after?.modifyIndex, 0].some((index) => ownIndexes.has(`${index} ${toKindAndIdentity(kind, id)}`));

  /** `newer`: the snapshot has nothing that the datacenter has missed. */
  function classifyDifference(line: DifferenceLine): DifferenceFate | "newer" {
    const { kind, before, after } = line;
    if (before === null) {
      if (wasCreatedLater(line)) return "newer";
      if (kind === "kv" && hasMovedOn && (after?.modifyIndex ?? 0) > fallenIndex) return "newer";
      // Its deletion was lost, but a hotfix must stay. A revoked token is dangerous even if someone has edited it.
      if ((after?.modifyIndex ?? 0) > high) return kind === "acl-token" ? "unsure" : "newer";
      return hasFork ? "lost" : "unsure";
    }
    if (before.modifyIndex === null || after?.modifyIndex === null) return "unsure";
    if (after === null) {
      if (wasCreatedLater(line)) return "lost";
      // peers.json can drop a config entry from before the fork.
      return before.modifyIndex > low || kind === "config-entry" ? "unsure" : "newer";
    }
    if (after.modifyIndex <= low) return after.modifyIndex < before.modifyIndex ? "lost" : "unsure";
    if (before.modifyIndex <= low) return "newer";
    return after.modifyIndex > highestOld && !isOwnWrite(line) ? "rewritten" : "unsure";
  }
  // Without a fork, nothing is preselected: a manual restore is usually deliberate.
  const isMeant = (line: DifferenceLine): boolean =>
    hasFork && classifyDifference(line) === "lost" && !line.before?.lockIndex && !line.after?.lockIndex;
  return { classifyDifference, isMeant };
}

/** If they do, someone may have restored a file after the index fell, so a higher index doesn't prove a later write. */
async function shareKeyWriteAfter(
  raftIndex: number,
  snapshot: SnapshotHistory,
  live: SnapshotHistory,
): Promise<boolean> {
  const writes = createNameSet();
  for (const side of [snapshot, live])
    for await (const block of listIndexedKeys(side.index, rootFolder))
      for (const { bytes, start, end, createIndex, modifyIndex } of block)
        for (const index of [createIndex, modifyIndex].filter((each) => each > raftIndex)) {
          const write = Buffer.from(`${index} ${bytes.toString("hex", start, end)}`);
          if (side === snapshot) writes.add(write, 0, write.length);
          else if (writes.has(write)) return true;
        }
  return false;
}

/** @returns a test for a record that only one side has */
async function buildCreatedAfterTest(raftIndex: number, sides: readonly SnapshotHistory[]) {
  const keys = createNameSet();
  const records = new Set<string>();
  for (const { index } of sides) {
    for await (const block of listIndexedKeys(index, rootFolder))
      for (const { bytes, start, end, createIndex } of block)
        if (createIndex > raftIndex) keys.add(bytes, start, end);
    for (const kind of restorableKinds)
      for await (const { identity, fields } of readIndexRecords(index, kind))
        if (toRecordVersion(fields).created > raftIndex) records.add(toKindAndIdentity(kind, identity));
  }
  return (line: DifferenceLine): boolean => {
    const { kind, id, before, after } = line;
    if (kind === "kv") return keys.has(Buffer.from(id, "base64url"));
    if (toRestorableKind(line) !== undefined) return records.has(toKindAndIdentity(kind, id));
    // The list only names these, so their last write is close enough.
    return ((before ?? after)?.modifyIndex ?? Number.POSITIVE_INFINITY) > raftIndex;
  };
}
