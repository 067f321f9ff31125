import path from "node:path";
import type { sourceFlags } from "../commands/sources.ts";
import { UsageError } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import type { ForRestore } from "../server/find-on-server.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import {
  type ArchiveFile,
  isExistingPath,
  openArchiveFile,
  openStdin,
  readEnvOrThrowUsage,
} from "./archive-file.ts";
import { readRecoveryKeys, wrapWithDecryption } from "./recovery-key.ts";

export type SourceFlags = { readonly [Name in keyof typeof sourceFlags]?: string | undefined };

/** The format of IDs. Anything else is a path. */
const idPattern = /^[a-z0-9][a-z0-9-]{0,79}$/;

/**
 * Finds the archive that an argument names: a path, `-` for stdin, the ID of a snapshot, or `latest`. Paths have
 * priority. It changes and locks nothing in the data folder, so the server can run.
 *
 * @throws UsageError if the archive doesn't exist or can't be read; RequestFailed
 */
export async function openArchiveArgument(
  name: string,
  flags: SourceFlags,
  io: CommandIo,
  restore?: ForRestore,
): Promise<ArchiveFile> {
  const keys = readRecoveryKeys(flags["recovery-key"]);
  if (name === "-") return wrapWithDecryption(openStdin(io), keys, io);
  if (name === "latest" && flags.in !== undefined) {
    const { findLatestInFolder } = await import("./latest-in-folder.ts");
    return findLatestInFolder(flags.in, { ...flags, keys, isForRestore: restore !== undefined }, io);
  }
  if (await isExistingPath(name)) return wrapWithDecryption(await openArchiveFile(name, name, io), keys, io);
  if (!idPattern.test(name)) throw new UsageError(`File not found: ${escapeForTerminal(name)}.`);
  if (name !== "latest") return openOrDownloadSnapshot(name, flags, io);
  const { findIdToRestore, findAndAnnounceLatestId: findLatestId } = await import(
    "../server/find-on-server.ts"
  );
  const id = restore ? await findIdToRestore({ ...flags, ...restore }, io) : await findLatestId(flags, io);
  return openOrDownloadSnapshot(id, flags, io);
}

/** Prefers the archive folder of this host, which needs no running server. */
async function openOrDownloadSnapshot(id: string, flags: SourceFlags, io: CommandIo): Promise<ArchiveFile> {
  // Loaded on demand, because validating the environment needs a library.
  const { resolveArchivesFolder, readCommandEnv } = await import("#core/kernel/settings/archives-folder.ts");
  const env = readEnvOrThrowUsage(readCommandEnv);
  const folder = resolveArchivesFolder(env);
  const file = path.join(folder, `${id}.snap`);
  if (flags.address === undefined && (await isExistingPath(file))) return openArchiveFile(id, file, io);
  if ((flags.address ?? env.SNAPKEEP_ADDR) !== undefined)
    return (await import("./from-server.ts")).downloadArchive(id, flags, io);
  throw new UsageError(
    `No file ${id}, and no snapshot with this ID in ${escapeForTerminal(folder)} (set by SNAPKEEP_DATA or SNAPKEEP_ARCHIVES). To get it from a server, set SNAPKEEP_ADDR.`,
  );
}

/** @throws UsageError if flags that choose `latest` would be ignored, so that another archive is read than was meant. */
export function assertSourceFlagsHaveLatest(files: readonly string[], flags: SourceFlags): void {
  const unused = (["in", "cluster", "datacenter"] as const).find((name) => flags[name] !== undefined);
  if (unused !== undefined && !files.includes("latest"))
    throw new UsageError(`--${unused} only works with latest as FILE.`);
}
