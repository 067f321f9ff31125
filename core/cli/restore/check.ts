import { rm } from "node:fs/promises";
import { readRestoreFacts } from "#core/engine/archive/identity/index.ts";
import { readPrimaryIfSecondary } from "#core/engine/consul/index.ts";
import {
  areDisjointServerIds,
  extractServerIds,
  type RaftServerIds,
} from "#core/kernel/consul/consul-servers.ts";
import { AppError, toErrorMessage } from "#core/kernel/errors.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import { otherServersText } from "#core/platform/clusters/names.ts";
import {
  type FailedRestoreComparison,
  type RestoreComparisonSide,
  type RestoreVerification,
  type RestoreVerificationInput,
  verifyRestoredData,
} from "#core/restore/verdict/index.ts";
import { fetchSnapshotToFile } from "./fetch-snapshot.ts";
import { openFileStream, withScratchFile } from "./scratch-file.ts";
import type { RestoreTarget } from "./target.ts";

type CheckOptions = Omit<
  RestoreVerificationInput,
  "fresh" | "readPrimary" | "sent" | "before" | "settleMs" | "inProcess"
> & {
  readonly target: RestoreTarget;
  /** Reads the file that was sent. */
  readonly open: () => AsyncIterable<Buffer>;
  /** null: there is no safety snapshot to compare with. */
  readonly safetyFile: string | null;
  /** The servers of the safety snapshot. */
  readonly serverIds?: RaftServerIds;
  readonly printStep: (text: string) => Promise<void>;
};

/** Compares a new snapshot of the target with the sent file and with the previous data. */
export const verifyRestoreWithNewSnapshot = (options: CheckOptions) =>
  withScratchFile((file) => examineWithScratchFile(file, options));

function examineWithScratchFile(
  file: string,
  options: CheckOptions,
): Promise<RestoreVerification | FailedRestoreComparison> {
  const { target, open, safetyFile, serverIds, printStep, ...restoreDetails } = options;
  const newSnapshot = {
    async take(token: string | undefined, signal: AbortSignal): Promise<void> {
      const { meta } = await fetchSnapshotToFile(target, file, token, signal);
      if (areDisjointServerIds(serverIds, extractServerIds(meta)))
        throw new AppError("conflict", otherServersText, { reason: "other_servers" });
    },
    open: async () => openFileStream(file),
    remove: () => rm(file, { force: true }),
  };
  const fetchPrimary = () => readPrimaryIfSecondary(target.client, target.datacenter);
  const sent = createComparisonSide(open);
  const before = safetyFile === null ? null : createComparisonSide(() => openFileStream(safetyFile));
  const { settleMs } = target.timeouts;
  const { signal } = new AbortController();
  return verifyRestoredData(
    {
      ...restoreDetails,
      fresh: newSnapshot,
      readPrimary: fetchPrimary,
      sent,
      before,
      settleMs,
      inProcess: true,
    },
    { clock: systemClock, signal, printStep },
  );
}

function createComparisonSide(read: () => AsyncIterable<Buffer>): RestoreComparisonSide {
  const open = async () => explainReadErrors(read());
  return {
    open,
    async listExpiringRecords(endsBeforeMs) {
      const { signal } = new AbortController();
      const facts = await readRestoreFacts({ open, inThread: false, signal, sampleKeys: 1, endsBeforeMs });
      return [...facts.endsByItself, ...facts.issuedTokens];
    },
  };
}

/** Reports an unreadable file as a permanent error, unlike an error from Consul. */
async function* explainReadErrors(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  try {
    yield* source;
  } catch (error) {
    const reason = toErrorMessage(error);
    throw new AppError("not_found", `Can't read the file: ${reason}`, { cause: error });
  }
}
