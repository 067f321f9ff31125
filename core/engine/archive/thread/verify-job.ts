import { toErrorMessage } from "#core/kernel/errors.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";
import { createIndexFactsCollector } from "../changes/index-facts.ts";
import { createOutlinePass } from "../changes/outline-archive.ts";
import {
  type ContentsFacts,
  createContentsIndexWriter,
  createValueFingerprinter,
} from "../contents-index/index.ts";
import type { VerifyReport } from "../contract.ts";
import type { Inspection } from "../inspect/contract.ts";
import { createInspector } from "../inspect/inspector.ts";
import type { RecordVisitor } from "../records/visitor.ts";
import { createArchiveVerifier } from "../verify/verifier.ts";
import { createFingerprinter } from "./fingerprint.ts";
import type { RunningThreadJob } from "./job.ts";
import type { IndexOrder, VerifyJob, VerifyJobResult } from "./messages.ts";
import type { ThreadOutput } from "./output.ts";

const withoutIndex = { inspection: null, isIndexed: false, indexFault: null };

/** Verifies an archive, and creates its index or outline in the same pass if requested. */
export function startVerifyJob(
  { limits, index, outline }: VerifyJob,
  output: ThreadOutput,
): RunningThreadJob {
  const outlining = outline === undefined ? null : createOutlining(outline.fingerprintKey);
  const indexing = index === undefined ? outlining : createIndexing(index, output);
  const verifier = createArchiveVerifier({
    freesOutput: true,
    values: index !== undefined && !index.omitsValueFingerprints,
    ...(limits !== undefined && { limits }),
    ...(indexing !== null && { visitor: indexing.visitor }),
  });
  const { promise: result, resolve: finish } = Promise.withResolvers<VerifyJobResult>();
  return {
    write: async (_source, bytes) => {
      await verifier.write(bytes);
      await output.waitForDrain();
    },
    end: () =>
      finish(verifier.end().then((report) => ({ report, ...(indexing?.finish(report) ?? withoutIndex) }))),
    result,
  };
}

type Indexing = {
  readonly visitor: RecordVisitor;
  readonly finish: (report: VerifyReport) => Omit<VerifyJobResult, "report">;
};

function createOutlining(fingerprintKey: string): Indexing {
  const { visitor, finish } = createOutlinePass(createFingerprinter(fingerprintKey));
  return { visitor, finish: (report) => ({ ...withoutIndex, ...finish(report) }) };
}

/** A failed index says nothing about the archive. It is dropped and can be created again later. */
export function createIndexing(
  { fingerprintKey, omitsValueFingerprints }: IndexOrder,
  output: Pick<ThreadOutput, "put" | "flush">,
): Indexing {
  // The index has the totals of every prefix, so there is no need to collect a hundred thousand of them here.
  const inspector = createInspector({ kvDepth: 0 });
  const factsCollector = createIndexFactsCollector();
  const writer = createContentsIndexWriter({
    onBytes: output.put,
    computeFingerprint: createFingerprinter(fingerprintKey),
    computeValueFingerprint: omitsValueFingerprints ? undefined : createValueFingerprinter(fingerprintKey),
  });
  let fault: string | null = null;
  const runUnlessFailed = (step: () => void): void => {
    if (fault !== null) return;
    try {
      step();
    } catch (error) {
      fault = toErrorMessage(error);
    }
  };
  return {
    visitor: {
      kv: (record) => {
        inspector.kv?.(record);
        factsCollector.kv(record);
        runUnlessFailed(() => writer.kv(record));
      },
      other: (record) => {
        inspector.other?.(record);
        factsCollector.other(record);
        runUnlessFailed(() => writer.other(record));
      },
    },
    finish: (report) => {
      if (!report.ok) return withoutIndex;
      const inspection = inspector.result(report);
      runUnlessFailed(() =>
        writer.finish({ ...toContentsFacts(report, inspection), kept: factsCollector.result() }),
      );
      output.flush();
      return { inspection, isIndexed: fault === null, indexFault: fault };
    },
  };
}

function toContentsFacts(report: VerifyReport, inspection: Inspection): ContentsFacts {
  return {
    stateSha256: report.digests.stateSha256 ?? "",
    lastIndex: report.lastIndex ?? 0,
    stateBytes: report.stateBytes,
    // Only plain numbers, texts and lists, so JSON loses nothing.
    inspection: parseTransientJson(JSON.stringify(inspection)),
  };
}
