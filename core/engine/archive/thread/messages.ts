import type { MessagePort } from "node:worker_threads";
import type { ArchiveOutline } from "../changes/outline.ts";
import type { CompareResult, ReplicatingDatacenter } from "../compare/contract.ts";
import type { ArchiveLimits, VerifyReport } from "../contract.ts";
import type { ArchiveRestoreFacts } from "../identity/restore-facts.ts";
import type { Inspection } from "../inspect/contract.ts";
import type { RecordKind } from "../records/visitor.ts";

/** `omitsValueFingerprints`: in the format of 1.9, for which no value has to be read. */
export type IndexOrder = { readonly fingerprintKey: string; readonly omitsValueFingerprints?: boolean };

/**
 * Verifies an archive. With `index`, the job also summarizes the records and outputs the index of the contents.
 * `fingerprintKey` is the key for the fingerprints of secrets and values.
 */
export type VerifyJob = {
  readonly kind: "verify";
  readonly limits?: Partial<ArchiveLimits>;
  readonly index?: IndexOrder;
  /** Replaces `index`: the job summarizes the records, and returns their outline. */
  readonly outline?: { readonly fingerprintKey: string };
};

/** Compares two archives; outputs a line of JSON per difference (`DifferenceLine`), churn included. */
export type CompareJob = {
  readonly kind: "compare";
  readonly limits?: Partial<ArchiveLimits>;
  /** The Consul version of the second archive, if known. */
  readonly version?: string;
  readonly primary?: ReplicatingDatacenter | null;
  readonly withoutCatalog?: boolean;
};

/** Verifies an archive and collects the facts that a restore needs. */
export type FactsJob = { readonly kind: "facts"; readonly sampleKeys: number; readonly endsBeforeMs: number };

/** The jobs of an archive thread. */
export type ThreadJob = VerifyJob | CompareJob | FactsJob;

/** Starts a job. All further messages about it go through its port. */
export type JobOrder = { readonly job: ThreadJob; readonly port: MessagePort };
export type ThreadOrder = JobOrder | "end";

export type VerifyJobResult = {
  readonly report: VerifyReport;
  /** null if neither an index nor an outline was requested. */
  readonly inspection: Inspection | null;
  readonly outline?: ArchiveOutline;
  /** Whether the index is complete. Also false for a bad archive. */
  readonly isIndexed: boolean;
  /** Why a good archive has no index. */
  readonly indexFault: string | null;
};

/** Where the lines of one kind are in the output, in bytes. */
export type DifferenceSection = { readonly kind: RecordKind; readonly from: number; readonly to: number };
export type CompareJobResult = {
  readonly result: CompareResult;
  readonly sections: readonly DifferenceSection[];
};

/** The result of each job. */
export type ThreadResults = {
  verify: VerifyJobResult;
  compare: CompareJobResult;
  facts: ArchiveRestoreFacts;
};

/** From the process to its thread. The buffers are handed over, not shared. */
export type ToThread =
  | { readonly type: "data"; readonly source: number; readonly bytes: Uint8Array }
  | { readonly type: "end"; readonly source: number }
  /** The file contains this many bytes of the first source. More follow unless `isWhole` is set. */
  | { readonly type: "fileGrew"; readonly file: string; readonly bytes: number; readonly isWhole: boolean }
  /** This many bytes of the output have been written. */
  | { readonly type: "outputWritten"; readonly bytes: number };

/** From the thread to its process. */
export type FromThread =
  /** The thread has consumed this many bytes of the source, so the same amount can be sent again. */
  | { readonly type: "bytesConsumed"; readonly source: number; readonly bytes: number }
  | { readonly type: "output"; readonly bytes: Uint8Array }
  | { readonly type: "result"; readonly value: ThreadResults[keyof ThreadResults] }
  | { readonly type: "failed"; readonly error: Error };
