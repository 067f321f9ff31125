import type { ChangeOutcome } from "../keys/answers.ts";
import { createChunks } from "../keys/chunks.ts";
import { toApplyChange } from "../keys/key-changes.ts";
import { needsWrite, type PlanItem, parsePlanItem } from "../plan-files/plan-item.ts";
import { type ItemResult, type Journal, openJournal } from "../plan-files/results.ts";
import { putRecord } from "./put-record.ts";
import { type Ended, matchedText, movedText, type PartialRestoreRunDeps, unknownIndexText } from "./run.ts";
import { createWriting } from "./writing.ts";

/**
 * Writes a plan to the datacenter: keys in transactions, then the other records one by one. Ends early if Snapkeep
 * stops or if all further requests would fail, too.
 */
export async function applyPlan(
  deps: PartialRestoreRunDeps,
  onResults: (journal: Journal) => Promise<void>,
): Promise<Ended> {
  const { files, id, reading, isStopping } = deps;
  const values = await files.openValues(id);
  const journal = await openJournal(files, id, false).catch(async (error: unknown) => {
    await values.close();
    throw error;
  });
  const writer = createWriting(deps, journal, onResults, toResult);
  const chunks = createChunks();
  const records: PlanItem[] = [];
  try {
    for await (const { text } of files.lines(id, "items")) {
      if (isStopping()) return { stoppedBy: null };
      const item = parsePlanItem(text);
      if (!needsWrite(item)) continue;
      if (item.kind !== "kv") {
        records.push(item);
        continue;
      }
      const change = await toApplyChange(item, values);
      const stoppedBy = change === null ? null : await writer.keys(chunks.add(change));
      if (stoppedBy !== null) return { stoppedBy };
    }
    const keysStoppedBy = isStopping() ? null : await writer.keys(chunks.rest());
    return {
      stoppedBy: keysStoppedBy ?? (await writer.records(records, (item) => putRecord(reading, item, values))),
    };
  } finally {
    await journal.close().finally(values.close);
  }
}

function toResult({ change, kind, index, text }: ChangeOutcome): ItemResult & { n: number } {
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
      return { n, result: "conflict", index: 0, text: movedText };
    case "refused":
    case "unknown":
      return { n, result: kind, index: 0, text };
    default:
      return kind satisfies never;
  }
}
