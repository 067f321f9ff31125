import type { Inspection, VerifyReport } from "../contract.ts";
import { createInspector } from "../inspect/inspector.ts";
import type { RecordVisitor } from "../records/visitor.ts";
import type { Fingerprinter } from "../redaction/redacted-value.ts";
import { verifySnapshotArchive } from "../verify/verify-archive.ts";
import { type ArchiveOutline, createOutliner } from "./outline.ts";

type OutlinePass = {
  readonly visitor: RecordVisitor;
  /** null if the archive isn't good. */
  readonly finish: (report: VerifyReport) => { inspection: Inspection; outline: ArchiveOutline } | null;
};

/** Inspects and outlines an archive while it is verified. */
export function createOutlinePass(computeFingerprint: Fingerprinter): OutlinePass {
  const inspector = createInspector({ kvDepth: 0 });
  const outliner = createOutliner(computeFingerprint);
  return {
    visitor: {
      kv: (record) => {
        inspector.kv?.(record);
        outliner.kv(record);
      },
      other: (record) => {
        inspector.other?.(record);
        outliner.other(record);
      },
    },
    finish: (report) => {
      if (!report.ok) return null;
      const inspection = inspector.result(report);
      return { inspection, outline: outliner.result(inspection) };
    },
  };
}

/** null if the archive isn't good. */
export async function readArchiveOutline(
  source: AsyncIterable<Uint8Array>,
  computeFingerprint: Fingerprinter,
): Promise<ArchiveOutline | null> {
  const { visitor, finish } = createOutlinePass(computeFingerprint);
  return finish(await verifySnapshotArchive(source, { visitor }))?.outline ?? null;
}
