import { toCanonicalRecord } from "../compare/canonical.ts";
import { isDerivedRecord } from "../compare/derived-fields.ts";
import type { ContentsIndex } from "../contents-index/open.ts";
import { hasCutValue } from "../contents-index/record-json.ts";
import { decodeRecordLine, extractFieldsText, parseLineIdentity } from "../contents-index/record-lines.ts";
import type { RecordKind } from "../records/visitor.ts";
import type { ChangeCounts } from "./contract.ts";

/** Lines without a counterpart so far, by identity. An identity should be unique; if it isn't, no line is lost. */
type Waiting = Map<string, string[]>;

/**
 * Compares the records of one type by the rules of the full comparison. Both indexes have nearly the same order, so few
 * records wait for their counterpart at a time.
 */
export async function countRecordChanges(
  kind: RecordKind,
  before: ContentsIndex,
  after: ContentsIndex,
): Promise<ChangeCounts> {
  const onlyBefore: Waiting = new Map();
  const onlyAfter: Waiting = new Map();
  const counts = { added: 0, changed: 0, removed: 0, churn: 0 };
  const countOneSidedRecord = (identity: string, change: "added" | "removed", times = 1) => {
    counts[isDerivedRecord(kind, identity) ? "churn" : change] += times;
  };
  const matchLine = (line: string, ownSide: Waiting, other: Waiting, hasOtherEnded = false) => {
    const identity = parseLineIdentity(line);
    const counterpart = other.get(identity);
    if (counterpart === undefined && hasOtherEnded)
      return countOneSidedRecord(identity, ownSide === onlyAfter ? "added" : "removed");
    if (counterpart === undefined) {
      const waiting = ownSide.get(identity);
      if (waiting === undefined) ownSide.set(identity, [line]);
      else waiting.push(line);
      return;
    }
    const counterpartLine = counterpart.shift();
    if (counterpart.length === 0) other.delete(identity);
    const change = counterpartLine === undefined ? null : classifyChange(kind, counterpartLine, line);
    if (change !== null) counts[change] += 1;
  };
  const earlierBlocks = before.readRecordLines(kind);
  const laterBlocks = after.readRecordLines(kind);
  let earlier = await earlierBlocks.next();
  let later = await laterBlocks.next();
  while (!earlier.done || !later.done) {
    if (!earlier.done) for (const line of earlier.value) matchLine(line, onlyBefore, onlyAfter, later.done);
    if (!later.done) for (const line of later.value) matchLine(line, onlyAfter, onlyBefore, earlier.done);
    [earlier, later] = [await earlierBlocks.next(), await laterBlocks.next()];
  }
  for (const [identity, { length }] of onlyBefore) countOneSidedRecord(identity, "removed", length);
  for (const [identity, { length }] of onlyAfter) countOneSidedRecord(identity, "added", length);
  return counts;
}

/** Returns null if nothing differs. */
function classifyChange(kind: RecordKind, before: string, after: string): "changed" | "churn" | null {
  const earlier = extractFieldsText(before);
  const later = extractFieldsText(after);
  if (earlier === later) return null;
  // The index doesn't contain fields that are too large, so they can't be compared. But the record was written again.
  if (hasCutValue(later) || hasCutValue(earlier)) return "changed";
  // Nearly every check has a different output and nearly every record different indexes. This avoids decoding them.
  if (stripChurnFields(kind, earlier) === stripChurnFields(kind, later)) return "churn";
  const recordBefore = decodeRecordLine(kind, before);
  const recordAfter = decodeRecordLine(kind, after);
  const a = toCanonicalRecord(recordBefore.fields, recordBefore);
  const b = toCanonicalRecord(recordAfter.fields, recordAfter);
  if (a.content === b.content) return a.churn === b.churn ? null : "churn";
  return isDerivedRecord(kind, recordBefore.identity) ? "churn" : "changed";
}

const indexes = /"(?:CreateIndex|ModifyIndex)":\d+,?/g;
const output = /"Output":"[^"\\]*(?:\\.[^"\\]*)*",?/;

function stripChurnFields(kind: RecordKind, fields: string): string {
  const rest = fields.replace(indexes, "");
  return kind === "check" ? rest.replace(output, "") : rest;
}
