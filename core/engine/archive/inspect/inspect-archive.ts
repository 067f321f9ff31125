import type { Readable } from "node:stream";
import type { ArchiveLimits, VerifyReport } from "../contract.ts";
import { verifySnapshotArchive } from "../verify/verify-archive.ts";
import type { Inspection } from "./contract.ts";
import { createInspector, type InspectorOptions } from "./inspector.ts";

type InspectArchiveOptions = InspectorOptions & {
  readonly limits?: Partial<ArchiveLimits>;
  readonly signal?: AbortSignal;
};

/**
 * Verifies an archive and summarizes its contents in the same pass. For a damaged archive, the inspection covers the
 * data before the first fault. Rejects as `verifySnapshotArchive` does.
 */
export async function inspectArchive(
  source: Readable | AsyncIterable<Uint8Array>,
  { kvDepth, kvFilter, ...options }: InspectArchiveOptions = {},
): Promise<{ report: VerifyReport; inspection: Inspection }> {
  const inspector = createInspector({ kvDepth, kvFilter });
  const report = await verifySnapshotArchive(source, { freesOutput: true, ...options, visitor: inspector });
  return { report, inspection: inspector.result(report) };
}
