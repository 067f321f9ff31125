import { describeWriteNotArrived } from "#core/engine/consul/index.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import {
  inferTransactionResults,
  type KeyChange,
  type SettledKeyState,
  toApplyChange,
  toUndoChange,
} from "../keys/key-changes.ts";
import { type PlanConnection, readLiveKeys } from "../keys/read-keys.ts";
import type { PlanValueReader } from "../plan-files/files.ts";
import type { PlanItem } from "../plan-files/plan-item.ts";
import { type ItemResult, openPlanJournal, type PlanJournal } from "../plan-files/results.ts";
import { inferRecordWriteResult } from "./put-record.ts";
import {
  changedSincePlanText,
  changedSinceRestoreText,
  type PartialRestoreRunDeps,
  unknownIndexText,
} from "./run.ts";

/** null: it was not written. */
type KnownResult = ItemResult | null;
type SettleDeps = Pick<PartialRestoreRunDeps, "files" | "id" | "reading">;

/**
 * Runs at the start after a crash. At most one transaction was sent without a response, and its keys show the result.
 * Unchanged keys count as not written, although a request could still arrive later.
 */
export async function settleUnansweredWrites(deps: SettleDeps): Promise<PlanJournal["results"]> {
  const { files, id } = deps;
  await using journal = await openPlanJournal(files, id, false);
  const { open, openIsUndo } = journal.results;
  if (open.length > 0) {
    await using values = await files.openValues(id);
    const undone = new Set(openIsUndo ? open : []);
    await checkAndJournalItemResults(deps, { journal, values }, { all: new Set(open), undone });
    await journal.recordSent([]);
  }
  return journal.results;
}

/** Before undoing: results that were unknown after applying may be known now. */
export async function settleUnknownResults(
  deps: SettleDeps,
  journal: PlanJournal,
  values: PlanValueReader,
): Promise<void> {
  const { byItem, open } = journal.results;
  const unknownResults = [...byItem].filter(([, { result }]) => result === "unknown").map(([n]) => n);
  const unknownNumbers = [...new Set([...unknownResults, ...open])];
  if (unknownNumbers.length === 0) return;
  const before = new Map(unknownNumbers.map((n) => [n, byItem.get(n)]));
  // An unknown result of an undo keeps the index of the original write.
  const undone = unknownNumbers.filter((n) => (before.get(n)?.index ?? 0) !== 0);
  await checkAndJournalItemResults(
    deps,
    { journal, values },
    { all: new Set(unknownNumbers), undone: new Set(undone) },
  );
  // Reading this datacenter says nothing about a write that may have gone to another one.
  const elsewhereText = toShortPrintableLine(describeWriteNotArrived(deps.reading.datacenter));
  const unwritten = unknownNumbers.filter(
    (n) => byItem.get(n) === before.get(n) && byItem.get(n)?.text !== elsewhereText,
  );
  const text = "Consul didn't respond, and nothing was written.";
  await journal.recordResults(unwritten.map((n) => ({ n, result: "refused", index: 0, text })));
}

async function checkAndJournalItemResults(
  { files, id, reading }: SettleDeps,
  { journal, values }: { journal: PlanJournal; values: PlanValueReader },
  { all, undone }: { all: ReadonlySet<number>; undone: ReadonlySet<number> },
): Promise<void> {
  const keys: { apply: PlanItem[]; undo: PlanItem[] } = { apply: [], undo: [] };
  for await (const item of files.readItems(id)) {
    if (!all.has(item.n)) continue;
    const before = undone.has(item.n) ? journal.results.byItem.get(item.n) : undefined;
    if (item.kind === "kv") (before === undefined ? keys.apply : keys.undo).push(item);
    else await saveResults([item], async () => [await inferRecordWriteResult(reading, item, values, before)]);
  }
  await saveResults(keys.apply, () => readAppliedResults(reading, keys.apply, values));
  await saveResults(keys.undo, () => readUndoneResults(reading, keys.undo, values, journal));

  async function saveResults(
    items: readonly PlanItem[],
    readResults: () => Promise<KnownResult[]>,
  ): Promise<void> {
    const answers = await readResults().catch((error: unknown): KnownResult[] => {
      const text = `Snapkeep stopped before Consul responded, and could not check afterwards: ${toAppError(error).userMessage}`;
      return items.map(({ n }) => ({
        result: "unknown",
        index: journal.results.byItem.get(n)?.index ?? 0,
        text,
      }));
    });
    const certainResults = items
      .map(({ n }, at) => {
        const result = answers[at] ?? null;
        return result === null ? null : { n, ...result };
      })
      .filter((result) => result !== null);
    if (certainResults.length > 0) await journal.recordResults(certainResults);
  }
}

const hiddenText = "The saved ACL token can't read this key.";

/** Reads keys whose write got no response, and returns whether each was applied. */
async function readAppliedResults(
  reading: PlanConnection,
  items: readonly PlanItem[],
  values: PlanValueReader,
): Promise<KnownResult[]> {
  const changes: KeyChange[] = [];
  for (const item of items) {
    const change = await toApplyChange(item, values);
    if (change !== null) changes.push(change);
  }
  const settled = await readKeyChangeResults(reading, changes);
  return items.map(({ n, want }): KnownResult => {
    const state = settled.get(n);
    switch (state?.kind) {
      case undefined:
      case "untouched":
        return null;
      case "done":
        return {
          result: "applied",
          index: state.index,
          text: state.index === 0 && want !== null ? unknownIndexText : "",
        };
      case "moved":
        return { result: "conflict", index: 0, text: changedSincePlanText };
      case "hidden":
        return { result: "unknown", index: 0, text: hiddenText };
      default:
        return state satisfies never;
    }
  });
}

async function readUndoneResults(
  reading: PlanConnection,
  items: readonly PlanItem[],
  values: PlanValueReader,
  { results }: PlanJournal,
): Promise<KnownResult[]> {
  const changes: KeyChange[] = [];
  for (const item of items) {
    const applied = results.byItem.get(item.n);
    if (applied !== undefined) changes.push(await toUndoChange(item, applied, values));
  }
  const settled = await readKeyChangeResults(reading, changes);
  return items.map(({ n }): KnownResult => {
    const state = settled.get(n);
    const applied = results.byItem.get(n);
    if (state === undefined || applied === undefined) return null;
    switch (state.kind) {
      case "done":
        return { result: "undone", index: 0, text: "" };
      case "untouched":
        return { ...applied, result: "applied" };
      case "moved":
        return { result: "undo_conflict", index: 0, text: changedSinceRestoreText };
      case "hidden":
        // With the index of the original write, so that it can be checked again.
        return { result: "unknown", index: applied.index, text: hiddenText };
      default:
        return state satisfies never;
    }
  });
}

async function readKeyChangeResults(
  reading: PlanConnection,
  changes: readonly KeyChange[],
): Promise<Map<number, SettledKeyState | undefined>> {
  const liveKeys = await readLiveKeys(
    reading,
    changes.map(({ key }) => key),
  );
  const settled = inferTransactionResults(changes, liveKeys);
  return new Map(changes.map(({ n }, at) => [n, settled[at]]));
}
