import { createReadStream } from "node:fs";
import path from "node:path";
import { toFileOpenError, writeSettingToCopy } from "#core/engine/db/index.ts";
import type { Env } from "#core/kernel/env.ts";
import { AppError, isAppError, toErrorMessage } from "#core/kernel/errors.ts";
import {
  archivesName,
  checksumsFileName,
  databaseName,
  isAllowedBackupName,
  keyFileName,
} from "./backup-file-names.ts";
import { restoreIntoDataFolder } from "./create-data-folder.ts";
import type { ReplacedFiles } from "./move-aside.ts";
import { databaseRestoredKey, serializeRestoredNote } from "./restore-note.ts";
import { readTarEntries } from "./tar-entries.ts";

type RestoreReport = {
  dataFolder: string;
  archives: number;
  hasKey: boolean;
  replaced: ReplacedFiles[];
};
type Options = { env: Env; file: string; withArchives: boolean; onBytes: (bytes: number) => void };

/**
 * Creates a data folder from a backup file.
 * @throws AppError with an explanation
 */
export async function restoreBackup({ env, file, withArchives, onBytes }: Options): Promise<RestoreReport> {
  try {
    const { names, dataFolder, replaced } = await restoreIntoDataFolder(
      { env, withArchives },
      async (newFiles) => {
        const sums = new Map<string, string>();
        let list = "";
        for await (const entry of readBackupEntries(file, onBytes)) {
          const { name } = entry.header;
          if (!isAllowedBackupName(name) || entry.header.type !== "file")
            throw createInvalidBackupError(file, `it contains ${name}`);
          if (name === checksumsFileName) {
            for await (const chunk of entry) list += chunk.toString("latin1");
          } else if (withArchives || !name.startsWith(`${archivesName}/`)) {
            sums.set(name, await newFiles.write(name, entry));
          } else entry.resume();
        }
        const names = verifyListedFiles(file, list, sums, withArchives);
        for (const name of sums.keys()) if (!names.includes(name)) await newFiles.drop(name);
        // A rehearsal doesn't get production's archive folder, so it uses the copies.
        const note = serializeRestoredNote({ from: path.basename(file), withoutArchives: env.isRehearsal });
        writeSettingToCopy(newFiles.temporaryPath(databaseName), databaseRestoredKey, note);
        return { names };
      },
    );
    return {
      dataFolder,
      replaced,
      archives: names.filter((name) => name.endsWith(".snap")).length,
      hasKey: names.includes(keyFileName),
    };
  } catch (error) {
    if (isAppError(error)) throw error;
    // `readBackupEntries` explains the system's errors about the backup file, so this one is about the data folder.
    if (error instanceof Error && "syscall" in error)
      throw toFileOpenError(path.resolve(env.SNAPKEEP_DATA, databaseName), error);
    throw createInvalidBackupError(file, toErrorMessage(error));
  }
}

/** The files in the backup's own list. @throws AppError if one is missing or different. */
function verifyListedFiles(
  file: string,
  list: string,
  sums: ReadonlyMap<string, string>,
  withArchives: boolean,
): string[] {
  const listed = list
    .split("\n")
    .map((line) => {
      const [, sum, name] = /^([0-9a-f]{64}) {2}(.+)$/.exec(line) ?? [];
      return sum === undefined || name === undefined ? null : { sum, name };
    })
    .filter((entry) => entry !== null);
  if (!listed.some(({ name }) => name === databaseName))
    throw createInvalidBackupError(file, "it is incomplete or has no database");
  const filesToRestore = listed.filter(({ name }) => withArchives || !name.startsWith(`${archivesName}/`));
  const mismatch = filesToRestore.find(({ name, sum }) => sums.get(name) !== sum);
  if (mismatch !== undefined)
    throw createInvalidBackupError(file, `${mismatch.name} doesn't match its checksum`);
  return filesToRestore.map(({ name }) => name);
}

async function* readBackupEntries(file: string, onBytes: (bytes: number) => void) {
  const source = createReadStream(path.resolve(file), { highWaterMark: 1024 * 1024 });
  source.on("data", (chunk) => onBytes(chunk.length));
  try {
    yield* readTarEntries(source);
  } catch (cause) {
    if (!(cause instanceof Error && "syscall" in cause)) throw cause;
    const userMessage = `Can't read ${file}: ${cause.message}.`;
    throw new AppError("invalid_input", userMessage, { cause });
  }
}

const createInvalidBackupError = (file: string, why: string): AppError =>
  new AppError(
    "invalid_input",
    `${file} is damaged or isn't a Snapkeep backup: ${why}. Nothing was restored.`,
  );
