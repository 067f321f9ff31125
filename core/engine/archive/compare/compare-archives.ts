import type { ArchiveLimits } from "../contract.ts";
import { createArchiveVerifier } from "../verify/verifier.ts";
import type { StartVerifier } from "./archive-reading.ts";
import { type OnDifference, runComparisonPass } from "./compare-pass.ts";
import type { CompareResult, ReplicatingDatacenter } from "./contract.ts";

/** An archive: its bytes, or a function that opens it again with each call. */
export type ArchiveToCompare = AsyncIterable<Uint8Array> | (() => AsyncIterable<Uint8Array>);

export type CompareArchivesOptions = {
  /**
   * Gets each difference as soon as it is found. Keys come while the archives are still being read, so all differences
   * are provisional until the result is `compared`. A returned promise is awaited; an error ends the comparison.
   */
  readonly onDifference?: OnDifference;
  /** Called when the archives are read again: all differences so far are void. */
  readonly onRestart?: () => void;
  /** Whether `onDifference` also gets churn. It is always counted. */
  readonly includeChurn?: boolean;
  /** Neither decodes nor compares nodes, services and checks. Only for archives that have been verified. */
  readonly withoutCatalog?: boolean;
  /** The Consul version that wrote B, if known. Otherwise, B's catalog may contain it. */
  readonly version?: string;
  /**
   * The datacenter that replicates some of its records to this one. null or unset: the datacenter owns all its records.
   */
  readonly primary?: ReplicatingDatacenter | null;
  readonly signal?: AbortSignal;
  readonly limits?: Partial<ArchiveLimits>;
  /** How many keys of one archive can be held in memory if its keys aren't in order. Default: 4 million. */
  readonly keysInMemoryMax?: number;
};

const keysInMemoryMaxDefault = 4_000_000;

/**
 * Finds the differences between two snapshots, A before and B after, and verifies both in the same pass. Differences
 * come in `differenceOrder`: keys sorted by their bytes, other records by identity.
 *
 * Keys are merged as they come and need a few MiB. Every other record needs about 300 bytes until the end. If the keys
 * of an archive aren't in order (Consul's always are), both are opened again and all keys are held in memory. If a
 * source isn't a function, the result is `keys-unsorted` instead.
 *
 * Problems of an archive are in its report. Rejects if a source fails (with its error), if `signal` aborts (with its
 * reason) or if `onDifference` throws. The streams are destroyed then.
 */
export async function compareArchives(
  a: ArchiveToCompare,
  b: ArchiveToCompare,
  options: CompareArchivesOptions = {},
): Promise<CompareResult> {
  const { limits } = options;
  return await compareArchivesWithVerifier(a, b, options, (visitor) =>
    createArchiveVerifier({
      visitor,
      values: true,
      freesOutput: true,
      ...(limits !== undefined && { limits }),
    }),
  );
}

/** The same with another archive reader, for tests. */
export async function compareArchivesWithVerifier(
  a: ArchiveToCompare,
  b: ArchiveToCompare,
  options: CompareArchivesOptions,
  start: StartVerifier,
): Promise<CompareResult> {
  const { keysInMemoryMax = keysInMemoryMaxDefault } = options;
  const canReopen = typeof a === "function" && typeof b === "function";
  const pass = { ...options, start, keysInMemoryMax };
  const result = await runComparisonPass([open(a), open(b)], {
    ...pass,
    keys: canReopen ? "stop-unsorted" : "merge",
  });
  if (result !== null) {
    return result;
  }
  options.onRestart?.();
  const again = await runComparisonPass([open(a), open(b)], { ...pass, keys: "in-memory" });
  if (again === null) {
    throw new Error("A comparison in memory does not depend on the order of keys.");
  }
  return again;
}

function open(source: ArchiveToCompare): AsyncIterable<Uint8Array> {
  return typeof source === "function" ? source() : source;
}
