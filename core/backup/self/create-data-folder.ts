import { createHash } from "node:crypto";
import { open, rename, rm } from "node:fs/promises";
import path from "node:path";
import { lockInstance, openFault } from "#core/engine/db/index.ts";
import { archivesFolderOf } from "#core/kernel/archives-folder.ts";
import type { Env } from "#core/kernel/env.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { makeFolder, ownAsFolder } from "#core/kernel/owner.ts";
import { rehearsalName } from "#core/kernel/rehearsal.ts";
import { syncFolder } from "#core/kernel/sync-folder.ts";
import { archivesName, databaseName } from "./held.ts";
import { journalName, leftoversIn, lockName, unfinishedSuffix } from "./leftovers.ts";

const rehearsalText = "This data folder belongs to a rehearsal. To end the rehearsal, delete the folder.\n";

type Content = AsyncIterable<Buffer> | Iterable<Buffer>;
export type NewFiles = {
  /** @returns the SHA-256 of the written data. */
  write(name: string, content: AsyncIterable<Buffer>): Promise<string>;
  drop(name: string): Promise<void>;
  /** Where a file is until all files are verified and get their final names. */
  temporaryPath(name: string): string;
};

/**
 * Creates a data folder. The files get their final names after `fill` has written and verified all of them, the
 * database last, so that no server can start with a part of the data.
 * @param fill resolves with the names of the files to keep
 * @throws AppError with an explanation. No files are left then.
 */
export async function createDataFolder<Report extends { names: readonly string[] }>(
  { env, withArchives }: { env: Env; withArchives: boolean },
  fill: (newFiles: NewFiles) => Promise<Report>,
): Promise<Report & { dataFolder: string }> {
  const dataFolder = path.resolve(env.SNAPKEEP_DATA);
  const archives = archivesFolderOf(env);
  const pathOf = (name: string) =>
    name.startsWith(`${archivesName}/`)
      ? path.join(archives, path.posix.basename(name))
      : path.join(dataFolder, ...name.split("/"));
  const temporaryPath = (name: string) => `${pathOf(name)}${unfinishedSuffix}`;
  const journal = path.join(dataFolder, journalName);
  const listLeftovers = async () => [
    ...(await leftoversIn(dataFolder, dataFolder, "set SNAPKEEP_DATA to another folder")),
    ...(withArchives ? await leftoversIn(archives, dataFolder, "restore with --without-archives") : []),
  ];
  // This throws if a folder has other files, before anything is created in it.
  await listLeftovers();
  await makeFolder(dataFolder);
  const unlock = lockInstance(path.join(dataFolder, lockName));
  const createdFiles: string[] = [];
  function write(file: string, content: Content): Promise<string> {
    createdFiles.push(file);
    return writeFile(file, content);
  }
  try {
    // Without the lock, these could be the files of a running restore. The journal is deleted last, because only it
    // marks files that already have their final names as leftovers.
    for (const file of await listLeftovers()) if (file !== journal) await rm(file, { force: true });
    await rm(journal, { force: true });
    const drop = (name: string) => rm(temporaryPath(name), { force: true });
    const report = await fill({
      temporaryPath,
      write: (name, content) => write(temporaryPath(name), content),
      drop,
    });
    const otherNames = report.names.filter((name) => name !== databaseName);
    if (env.isRehearsal) {
      await write(temporaryPath(rehearsalName), [Buffer.from(rehearsalText)]);
      otherNames.push(rehearsalName);
    }
    await write(journal, [Buffer.from(otherNames.map(pathOf).join("\n"))]);
    for (const name of [...otherNames, databaseName]) {
      await rename(temporaryPath(name), pathOf(name));
      createdFiles.push(pathOf(name));
    }
    await rm(journal);
    for (const folder of new Set(createdFiles.map((file) => path.dirname(file)))) await syncFolder(folder);
    return { ...report, dataFolder };
  } catch (error) {
    for (const file of createdFiles.toReversed()) await rm(file, { force: true });
    if (!isAppError(error) && error instanceof Error && "syscall" in error)
      throw openFault(path.join(dataFolder, databaseName), error);
    throw error;
  } finally {
    unlock();
  }
}

async function writeFile(file: string, content: Content): Promise<string> {
  await makeFolder(path.dirname(file));
  const hash = createHash("sha256");
  const handle = await open(file, "wx", 0o600);
  try {
    ownAsFolder(file);
    for await (const chunk of content) {
      hash.update(chunk);
      for (let done = 0; done < chunk.length; ) done += (await handle.write(chunk, done)).bytesWritten;
    }
    await handle.sync();
  } finally {
    await handle.close();
  }
  return hash.digest("hex");
}
