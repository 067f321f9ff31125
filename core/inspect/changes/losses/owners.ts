// A datacenter only loses what it owns. Its snapshots also have the services of peers and the records of its primary.
import { isLastingRecord, readIndexRecords } from "#core/engine/archive/changes/index.ts";
import { explainReplicated, type ReplicatingDatacenter } from "#core/engine/archive/compare/index.ts";
import type { ContentsIndex, IndexedRecord } from "#core/engine/archive/contents-index/index.ts";
import { lossKinds } from "../names.ts";
import { toCountName } from "./lost-counts.ts";

const peerIdentityPattern = /^\[(?:[^\]]* )?peer=/;

/** @param primary null if Snapkeep doesn't check it. Then only this datacenter can show the loss. */
export const isOwnedByPeerOrPrimary = (
  record: IndexedRecord,
  primary: ReplicatingDatacenter | null,
): boolean =>
  peerIdentityPattern.test(record.identity) ||
  (primary !== null && explainReplicated(record, record, primary) !== null);

/** How many of the records that `countLastingRecords` counts under a name belong to others. */
export async function countPeerOrReplicatedRecords(
  index: ContentsIndex,
  name: string,
  primary: ReplicatingDatacenter | null,
): Promise<number> {
  let count = 0;
  for (const kind of lossKinds.filter((candidate) => candidate !== "kv" && toCountName(candidate) === name)) {
    if ((kind === "node" || kind === "service") && !(await hasPeerMention(index, kind))) continue;
    for await (const record of readIndexRecords(index, kind))
      if (isOwnedByPeerOrPrimary(record, primary) && isLastingRecord(record)) count += 1;
  }
  return count;
}

/** A quick search in the text, so that each deletion check doesn't have to decode a large catalog. */
async function hasPeerMention(index: ContentsIndex, kind: "node" | "service"): Promise<boolean> {
  for await (const lines of index.readRecordLines(kind))
    if (lines.some((line) => line.includes("peer="))) return true;
  return false;
}
