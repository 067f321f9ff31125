import { rm } from "node:fs/promises";
import path from "node:path";
import { extractServerIds, type RaftServerIds } from "#core/kernel/consul/consul-servers.ts";
import { safetyFilePrefix } from "#core/kernel/text/file-mark.ts";
import { renameWithoutOverwrite } from "../sources/new-file.ts";
import { markAsSafetyFile } from "../sources/safety-mark.ts";
import { fetchSnapshotToFile } from "./fetch-snapshot.ts";
import type { RestoreTarget } from "./target.ts";

export type SafetyFile = {
  readonly file: string;
  readonly bytes: number;
  readonly raftIndex: number;
  readonly serverIds: RaftServerIds;
};

/** `before-restore-dc1-20260723T023204Z.snap` in the working directory. */
export function toSafetySnapshotPath(datacenter: string, nowMs: number): string {
  const stamp = new Date(nowMs)
    .toISOString()
    .replace(/\.\d+Z$/, "Z")
    .replace(/[-:]/g, "");
  return path.resolve(`${safetyFilePrefix}${datacenter.replace(/[^A-Za-z0-9._-]/g, "_")}-${stamp}.snap`);
}

/**
 * Saves the datacenter's current data. The file only gets its name when it is complete, so that it can be trusted even
 * after a crash.
 * @throws AppError in Consul's words, or why the file can't be written. Nothing is left then.
 */
export async function takeSafetyFile(target: RestoreTarget, file: string): Promise<SafetyFile> {
  const partial = `${file}.partial`;
  // Only a killed process leaves this file.
  await rm(partial, { force: true });
  const report = await fetchSnapshotToFile(target, partial, undefined, new AbortController().signal);
  await renameWithoutOverwrite(partial, file).finally(() => rm(partial, { force: true }));
  // Afterwards, so that no mark is left on a file that another program has put there.
  await markAsSafetyFile(file);
  return {
    file,
    bytes: report.archiveBytes,
    raftIndex: report.meta?.index ?? 0,
    serverIds: extractServerIds(report.meta),
  };
}
