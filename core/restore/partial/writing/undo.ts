import type { KeyChangeOutcome } from "../keys/answers.ts";
import { createKeyChunker } from "../keys/chunks.ts";
import { toUndoChange } from "../keys/key-changes.ts";
import type { PlanItem } from "../plan-files/plan-item.ts";
import { type ItemResult, openPlanJournal, type PlanJournal } from "../plan-files/results.ts";
import { createPlanWriter } from "./plan-writer.ts";
import { undoRecord } from "./put-record.ts";
import {
  changedSinceRestoreText,
  type PartialRestoreRunDeps,
  type PlanWriteEnd,
  unknownIndexText,
} from "./run.ts";
import { settleUnknownResults } from "./settle-open.ts";

type AppliedItem = PlanItem & { applied: ItemResult };

/**
 * Undoes all applied items that haven't changed since: deletes new ones and restores the previous values of the others.
 * Items with later changes are skipped.
 */
export async function undoPlan(
  deps: PartialRestoreRunDeps,
  onResults: (journal: PlanJournal) => Promise<void>,
): Promise<PlanWriteEnd> {
  const { files, id, reading, isStopping } = deps;
  await using values = await files.openValues(id);
  await using journal = await openPlanJournal(files, id, true);
  const records: AppliedItem[] = [];
  const writer = createPlanWriter(deps, journal, onResults, toResult);
  const chunks = createKeyChunker();
  await settleUnknownResults(deps, journal, values);
  for await (const item of files.readItems(id)) {
    if (isStopping()) return { stoppedBy: null };
    const applied = journal.results.byItem.get(item.n);
    if (applied?.result !== "applied") continue;
    // After a deletion, the index 0 means that the item must still be absent.
    if (applied.index === 0 && item.action !== "delete") {
      await journal.recordResults([{ n: item.n, result: "undo_conflict", index: 0, text: unknownIndexText }]);
    } else if (item.kind === "kv") {
      const stoppedBy = await writer.writeKeys(
        chunks.addAndTakeFullChunk(await toUndoChange(item, applied, values)),
      );
      if (stoppedBy !== null) return { stoppedBy };
    } else records.push({ ...item, applied });
  }
  const keysStoppedBy = isStopping() ? null : await writer.writeKeys(chunks.takeRest());
  if (keysStoppedBy !== null) return { stoppedBy: keysStoppedBy };
  const undo = (item: AppliedItem) => undoRecord(reading, item, item.applied, values);
  // Roles are deleted before their policies.
  return { stoppedBy: await writer.writeRecords(records.reverse(), undo) };
}

function toResult(
  { change, kind, text }: KeyChangeOutcome,
  journal: PlanJournal,
): ItemResult & { n: number } {
  const { n } = change;
  switch (kind) {
    case "done":
      return { n, result: "undone", index: 0, text };
    case "matched":
    case "stale":
      return { n, result: "undo_conflict", index: 0, text: changedSinceRestoreText };
    case "refused": {
      // The item is still there, and another token may succeed.
      const applied = journal.results.byItem.get(n) ?? { result: "applied", index: 0, text };
      return { n, ...applied, text };
    }
    case "unknown":
      return { n, result: "unknown", index: change.index, text };
    default:
      return kind satisfies never;
  }
}
