import { runArchiveJobInThread } from "../thread/index.ts";
import { verifySnapshotArchive } from "../verify/verify-archive.ts";
import {
  type ArchiveRestoreFacts,
  createRestoreFactsCollector,
  type RestoreFactsOptions,
} from "./restore-facts.ts";

type ReadFactsOptions = RestoreFactsOptions & {
  readonly open: () => Promise<AsyncIterable<Uint8Array>>;
  /** Use a thread if users wait for pages in the meantime. The single-file program can't start one. */
  readonly inThread: boolean;
  readonly signal: AbortSignal;
};

/** Verifies an archive and collects the facts that a restore needs. The report says whether the archive is bad. */
export async function readRestoreFacts(options: ReadFactsOptions): Promise<ArchiveRestoreFacts> {
  const { open, inThread, signal, sampleKeys, endsBeforeMs } = options;
  if (!inThread) {
    const facts = createRestoreFactsCollector({ sampleKeys, endsBeforeMs });
    return facts.result(
      await verifySnapshotArchive(await open(), { visitor: facts.visitor, values: true, signal }),
    );
  }
  return runArchiveJobInThread({ kind: "facts", sampleKeys, endsBeforeMs }, [open], { signal });
}
