import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import {
  type CompareSummary,
  compareArchives,
  type ReplicatingDatacenter,
} from "#core/engine/archive/compare/index.ts";
import {
  createDifferenceLines,
  type DifferenceSection,
  runArchiveJobInThread,
} from "#core/engine/archive/thread/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { AppError } from "#core/kernel/errors.ts";

type ComparisonRunOptions = {
  readonly id: string;
  readonly sides: readonly [StoredArchive, StoredArchive];
  /** The primary datacenter of a live side. */
  readonly primary: ReplicatingDatacenter | null;
  /** The store for the differences. */
  readonly results: ArchiveStore;
  readonly signal: AbortSignal;
  readonly onBytes?: (bytes: number) => void;
};
type ComparisonRunResult = {
  readonly summary: CompareSummary;
  readonly sections: readonly DifferenceSection[];
};

/**
 * Compares two archives in a worker thread, and stores the differences under the comparison's ID.
 * @throws AppError `archive_invalid` if one no longer verifies. Nothing is stored then.
 */
export async function runComparison(options: ComparisonRunOptions): Promise<ComparisonRunResult> {
  const { id, sides, primary, results, signal, onBytes = () => undefined } = options;
  const writer = await results.create(id);
  const open = (side: StoredArchive) => () => side.store.open(side.id);
  try {
    const { result, sections } = await runArchiveJobInThread(
      { kind: "compare", primary },
      [open(sides[0]), open(sides[1])],
      { signal, onBytes, onOutput: (bytes) => writer.write(bytes) },
    );
    if (result.outcome === "keys-unsorted") {
      await writer.abort();
      return await runInMemory(options);
    }
    if (result.summary === null) throw createUnverifiedError(result.reports);
    await writer.commit();
    return { summary: result.summary, sections };
  } catch (error) {
    await writer.abort();
    throw signal.aborted && signal.reason instanceof Error ? signal.reason : error;
  }
}

/**
 * For unsorted keys, which no Consul writes: reads both archives twice and holds all keys in memory. Not in the thread,
 * because a thread can't read its input again.
 */
async function runInMemory({
  id,
  sides,
  primary,
  results,
  signal,
}: ComparisonRunOptions): Promise<ComparisonRunResult> {
  let writer = await results.create(id);
  let lines = createDifferenceLines();
  let restarted: Promise<void> = Promise.resolve();
  const open = (side: StoredArchive) =>
    async function* () {
      yield* (await side.store.open(side.id)) as AsyncIterable<Buffer>;
    };
  const discardAndReopenResults = async (): Promise<void> => {
    await writer.abort();
    writer = await results.create(id);
    lines = createDifferenceLines();
  };
  const a = open(sides[0]);
  const b = open(sides[1]);
  try {
    const result = await compareArchives(
      () => a(),
      () => b(),
      {
        signal,
        primary,
        includeChurn: true,
        onRestart: () => {
          restarted = discardAndReopenResults();
        },
        onDifference: async (difference) => {
          await restarted;
          await writer.write(lines.next(difference));
        },
      },
    );
    await restarted;
    if (result.summary === null) throw createUnverifiedError(result.reports);
    await writer.commit();
    return { summary: result.summary, sections: lines.sections };
  } catch (error) {
    await writer.abort();
    throw error;
  }
}

function createUnverifiedError(
  reports: readonly { readonly ok: boolean; readonly findings: readonly { readonly text: string }[] }[],
) {
  const side = reports.findIndex((report) => !report.ok);
  const text = reports[side]?.findings[0]?.text ?? "it is incomplete";
  return new AppError(
    "archive_invalid",
    `The archive of ${side === 0 ? "A" : "B"} no longer passes verification: ${text}`,
  );
}
