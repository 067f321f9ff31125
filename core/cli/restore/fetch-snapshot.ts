import { open, rm } from "node:fs/promises";
import { type VerifyReport, verifySnapshotArchive } from "#core/engine/archive/index.ts";
import {
  createSnapshotTransfer,
  explainSnapshotNotStarted,
  toConsulConnectionError,
} from "#core/engine/consul/index.ts";
import { extractServers } from "#core/kernel/consul/consul-servers.ts";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { assertRoutedToDatacenter } from "#core/platform/clusters/index.ts";
import { describeUnwritableFile, isWriteError } from "../sources/new-file.ts";
import type { RestoreTarget } from "./target.ts";

/**
 * Requests a snapshot from the leader and writes it into a new file that only this user can read.
 * @returns the report of the verification.
 * @throws AppError in Consul's words, or why the snapshot is invalid. The file is removed then.
 */
export async function fetchSnapshotToFile(
  { client, datacenter, timeouts }: RestoreTarget,
  file: string,
  token: string | undefined,
  signal: AbortSignal,
): Promise<VerifyReport> {
  const handle = await open(file, "wx", 0o600).catch((error: unknown) => {
    throw toWriteError(file, error);
  });
  try {
    const startedMs = performance.now();
    const request = client.getSnapshot({
      datacenter,
      stale: false,
      token,
      firstByteTimeoutMs: timeouts.firstByteMs,
      idleTimeoutMs: timeouts.idleMs,
      signal,
    });
    const answer = await request.catch(async (error: unknown) => {
      const elapsedMs = performance.now() - startedMs;
      throw await explainSnapshotNotStarted(client, error, {
        datacenter,
        address: undefined,
        token,
        elapsedMs,
      });
    });
    const transfer = createSnapshotTransfer(client, answer, token);
    const report = await verifySnapshotArchive(
      writeThrough(transfer.streamBytes(), handle.write.bind(handle)),
      {},
    ).catch((error: unknown) => {
      if (isAppError(error)) throw error;
      throw isWriteError(error) ? toWriteError(file, error) : toConsulConnectionError(error, answer.address);
    });
    if (!report.ok) throw (await transfer.findTimeLimitError()) ?? toDamageError(report);
    await assertRoutedToDatacenter(
      { client, address: answer.address, datacenter },
      extractServers(report.meta),
    );
    await handle.sync();
    await handle.close();
    return report;
  } catch (error) {
    await handle.close().catch(() => undefined);
    await rm(file, { force: true });
    throw error;
  }
}

async function* writeThrough(
  body: AsyncIterable<Buffer>,
  write: (chunk: Buffer) => Promise<{ bytesWritten: number }>,
): AsyncGenerator<Buffer> {
  for await (const chunk of body) {
    for (let rest = chunk; rest.length > 0;) rest = rest.subarray((await write(rest)).bytesWritten);
    yield chunk;
  }
}

function toWriteError(file: string, cause: unknown): AppError {
  return new AppError("storage_failed", describeUnwritableFile(file, cause), { cause });
}

function toDamageError(report: VerifyReport): AppError {
  const firstFinding = report.findings[0];
  const text = firstFinding?.text ?? "it failed verification.";
  return new AppError(
    "consul_broken_stream",
    firstFinding?.code === "APPENDED_TEXT" ? text : `Consul sent an incomplete or damaged archive: ${text}`,
    { retryable: true },
  );
}
