import type { Readable } from "node:stream";
import type { VerifyReport } from "../contract.ts";
import { verifySnapshotArchive } from "../verify/verify-archive.ts";
import type { Inspection } from "./contract.ts";
import { createInspector, type InspectorOptions } from "./inspector.ts";

/**
 * Verifies an archive and summarizes its contents in the same pass. For a damaged archive, the inspection covers the
 * data before the first fault. Rejects as `verifySnapshotArchive` does.
 */
export async function inspectArchive(
  source: Readable | AsyncIterable<Uint8Array>,
  options: InspectorOptions = {},
): Promise<{ report: VerifyReport; inspection: Inspection }> {
  const inspector = createInspector(options);
  const report = await verifySnapshotArchive(source, { freesOutput: true, visitor: inspector });
  return { report, inspection: inspector.result(report) };
}
