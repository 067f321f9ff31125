import { isDeepStrictEqual } from "node:util";
import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import type { CompareSummary } from "#core/engine/archive/compare/index.ts";
import type { DifferenceSection } from "#core/engine/archive/thread/index.ts";
import { type AppError, createNotFoundError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { Comparison, ComparisonSide, StartComparisonInput } from "./contract.ts";
import type { ValueWindow } from "./value-window.ts";

/** An unused comparison is deleted after this time. The page then starts it again. */
const idleMsMax = 60 * 60_000;
const sweepEveryMs = 60_000;
const entriesMax = 12;

export type ComparisonEntry = {
  readonly id: string;
  readonly input: StartComparisonInput;
  a: ComparisonSide;
  b: ComparisonSide;
  state: Comparison["state"];
  phase: Comparison["phase"];
  failure: AppError | null;
  bytesDone: number;
  bytesTotal: number;
  /** It runs whenever someone opens it, until it has a summary. */
  isPostponed: boolean;
  summary: CompareSummary | null;
  sections: readonly DifferenceSection[];
  archives: readonly [StoredArchive, StoredArchive] | null;
  /** Holds values without redaction. null until the archives are compared, and after the comparison was dropped. */
  valueWindow: ValueWindow | null;
  /** Temporary archives for this comparison. */
  readonly liveIds: string[];
  readonly startedAtMs: number;
  usedAtMs: number;
};

/** The comparisons of this process. `release` ends a running one and removes its files. */
export function createComparisonRegister(
  { clock, log }: { clock: Clock; log: Logger },
  release: (entry: ComparisonEntry) => Promise<void>,
) {
  const entries = new Map<string, ComparisonEntry>();
  const drop = async (entry: ComparisonEntry): Promise<void> => {
    entries.delete(entry.id);
    entry.valueWindow = null;
    await release(entry);
  };
  // The phase decides, because a postponed comparison keeps its state while it runs: its readers wait instead of failing.
  const listFinishedEntries = () => [...entries.values()].filter((entry) => entry.phase === "done");
  const dropUnusedEntries = (): void => {
    const nowMs = clock.monotonicMs();
    const byUse = listFinishedEntries().sort((entry, other) => entry.usedAtMs - other.usedAtMs);
    const tooMany = byUse.slice(0, Math.max(0, entries.size - entriesMax));
    const idleEntries = byUse.filter((entry) => nowMs - entry.usedAtMs > idleMsMax);
    for (const entry of new Set([...tooMany, ...idleEntries])) void drop(entry).catch(() => undefined);
  };
  const rounds = createRounds(dropUnusedEntries, {
    name: "comparison cleanup",
    everyMs: sweepEveryMs,
    log,
    failure: "old comparisons could not be removed",
  });

  return {
    add(comparison: {
      id: string;
      input: StartComparisonInput;
      a: ComparisonSide;
      b: ComparisonSide;
    }): ComparisonEntry {
      const nowMs = clock.monotonicMs();
      const entry: ComparisonEntry = {
        id: comparison.id,
        input: comparison.input,
        a: comparison.a,
        b: comparison.b,
        state: "running",
        phase: "comparing",
        failure: null,
        bytesDone: 0,
        bytesTotal: 0,
        isPostponed: false,
        summary: null,
        sections: [],
        archives: null,
        valueWindow: null,
        liveIds: [],
        startedAtMs: clock.nowMs(),
        usedAtMs: nowMs,
      };
      entries.set(entry.id, entry);
      dropUnusedEntries();
      return entry;
    },
    /** Finds an existing comparison with the same input that has not failed. */
    find(input: StartComparisonInput): ComparisonEntry | null {
      return (
        entries.values().find((entry) => isDeepStrictEqual(entry.input, input) && entry.state !== "failed") ??
        null
      );
    },
    /** Unlike `get`, it doesn't keep the comparison any longer. */
    peek: (id: string): ComparisonEntry | null => entries.get(id) ?? null,
    /** @throws AppError `not_found`. */
    get(id: string): ComparisonEntry {
      const entry = entries.get(id);
      if (entry === undefined) throw createNotFoundError("comparison");
      entry.usedAtMs = clock.monotonicMs();
      return entry;
    },
    start: rounds.start,
    /** Ends all running comparisons and removes all files. */
    async stop(): Promise<void> {
      await rounds.stop();
      for (const entry of [...entries.values()]) await drop(entry).catch(() => undefined);
    },
  };
}
