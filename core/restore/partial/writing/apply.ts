import type { KeyChangeOutcome } from "../keys/answers.ts";
import { createKeyChunker } from "../keys/chunks.ts";
import { toApplyChange } from "../keys/key-changes.ts";
import { needsWrite, type PlanItem } from "../plan-files/plan-item.ts";
import { type ItemResult, openPlanJournal, type PlanJournal } from "../plan-files/results.ts";
import { keyToLatin1 } from "../selection/selection.ts";
import { createPlanWriter } from "./plan-writer.ts";
import { applyRecordItem } from "./put-record.ts";
import {
  changedSincePlanText,
  matchedText,
  type PartialRestoreRunDeps,
  type PlanWriteEnd,
  unknownIndexText,
} from "./run.ts";

const restoredSinceText = "Skipped, because a later restore undid the value of this snapshot.";

/**
 * Writes a plan to the datacenter: keys in transactions, then the other records one by one. Ends early if Snapkeep
 * stops or if all further requests would fail, too.
 * @param restoredSinceNames the keys that it skips.
 */
export async function applyPlan(
  deps: PartialRestoreRunDeps,
  onResults: (journal: PlanJournal) => Promise<void>,
  restoredSinceNames: ReadonlySet<string> = new Set(),
): Promise<PlanWriteEnd> {
  const { files, id, reading, isStopping } = deps;
  await using values = await files.openValues(id);
  await using journal = await openPlanJournal(files, id, false);
  const writer = createPlanWriter(deps, journal, onResults, toResult);
  const chunks = createKeyChunker();
  const records: PlanItem[] = [];
  const skippedResults: (ItemResult & { n: number })[] = [];
  for await (const item of files.readItems(id)) {
    if (isStopping()) return { stoppedBy: null };
    if (!needsWrite(item)) continue;
    if (item.kind !== "kv") {
      records.push(item);
      continue;
    }
    if (restoredSinceNames.has(keyToLatin1(Buffer.from(item.id, "base64url")))) {
      skippedResults.push({ n: item.n, result: "conflict", index: 0, text: restoredSinceText });
      continue;
    }
    const change = await toApplyChange(item, values);
    const stoppedBy = change === null ? null : await writer.writeKeys(chunks.addAndTakeFullChunk(change));
    if (stoppedBy !== null) return { stoppedBy };
  }
  const keysStoppedBy = isStopping() ? null : await writer.writeKeys(chunks.takeRest());
  // Last, because a revert without any result can be applied again after an outage.
  if (skippedResults.length > 0 && keysStoppedBy === null && !isStopping())
    await journal.recordResults(skippedResults);
  return {
    stoppedBy:
      keysStoppedBy ?? (await writer.writeRecords(records, (item) => applyRecordItem(reading, item, values))),
  };
}

function toResult({ change, kind, index, text }: KeyChangeOutcome): ItemResult & { n: number } {
  const { n } = change;
  switch (kind) {
    case "done":
      return {
        n,
        result: "applied",
        index,
        text: index === 0 && change.to !== null ? unknownIndexText : text,
      };
    case "matched":
      return { n, result: kind, index: 0, text: matchedText };
    case "stale":
      return { n, result: "conflict", index: 0, text: changedSincePlanText };
    case "refused":
    case "unknown":
      return { n, result: kind, index: 0, text };
    default:
      return kind satisfies never;
  }
}
