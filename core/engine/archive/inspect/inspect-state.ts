import type { Readable } from "node:stream";
import { defaultArchiveLimits, type VerifyReport } from "../contract.ts";
import { ArchiveFormatError } from "../format-error.ts";
import { unwrapVisitorError } from "../records/visitor-error.ts";
import { toFindings } from "../verify/findings.ts";
import { createMetaSink, createStateSink } from "../verify/member-readers.ts";
import type { Inspection } from "./contract.ts";
import { createInspector, type InspectorOptions } from "./inspector.ts";

type StateReport = Pick<VerifyReport, "ok" | "findings" | "meta" | "stateBytes" | "records" | "lastIndex"> & {
  readonly stateSha256: string;
};

/**
 * Summarizes a bare state.bin, as raft stores it in a server's data folder, with the meta.json next to it. There is no
 * checksum, so only the length and the records are checked. Rejects if the source fails.
 *
 * @param metaJson the bytes of meta.json
 */
export async function inspectState(
  source: Readable | AsyncIterable<Uint8Array>,
  metaJson: Uint8Array,
  options: InspectorOptions = {},
): Promise<{ report: StateReport; inspection: Inspection }> {
  const faults: ArchiveFormatError[] = [];
  const meta = readMeta(metaJson, defaultArchiveLimits.metaBytesMax, faults);
  const inspector = createInspector(options);
  const stateBytes = meta?.sizeBytes ?? Number.POSITIVE_INFINITY;
  const { sink, progress } = createStateSink(
    stateBytes,
    defaultArchiveLimits,
    { visitor: inspector },
    (fault) => faults.push(fault),
  );
  try {
    for await (const chunk of source) {
      sink.write(chunk);
    }
    sink.end();
  } catch (error) {
    throw unwrapVisitorError(error);
  }
  if (meta !== null && meta.sizeBytes !== progress.bytes) {
    const text = `failed to write snapshot, size didn't match (${progress.bytes} != ${meta.sizeBytes})`;
    faults.push(new ArchiveFormatError("SIZE_MISMATCH", `${text}.`, { member: "state.bin" }));
  }
  const header = progress.reader.header();
  const findings = toFindings(faults);
  const report: StateReport = {
    ok: findings.length === 0,
    findings,
    meta,
    stateBytes: progress.bytes,
    stateSha256: progress.sha256 ?? "",
    records: progress.counter.counts(header?.bytes ?? 0),
    lastIndex: header?.lastIndex ?? null,
  };
  return { report, inspection: inspector.result(report) };
}

function readMeta(
  metaJson: Uint8Array,
  bytesMax: number,
  faults: ArchiveFormatError[],
): VerifyReport["meta"] {
  let meta: VerifyReport["meta"] = null;
  const sink = createMetaSink(
    bytesMax,
    (fault) => faults.push(fault),
    (result) => {
      meta = result.meta;
    },
  );
  sink.write(Buffer.from(metaJson));
  sink.end();
  return meta;
}
