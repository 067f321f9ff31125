import { type FileHandle, link, lstat, open, rename, rm } from "node:fs/promises";
import path from "node:path";
import { AppError, toErrorCode, toErrorMessage } from "#core/kernel/errors.ts";
import { isOutOfSpace } from "#core/kernel/files/out-of-space.ts";
import { UsageError } from "../exit.ts";
import { escapeForTerminal } from "../terminal/escape.ts";

export const isWriteError = (error: unknown): boolean =>
  error instanceof Error && "syscall" in error && error.syscall === "write";

/** Says why a file can't be written. It names the folder, because the user doesn't know a temporary name. */
export function describeUnwritableFile(file: string, error: unknown): string {
  const folder = path.dirname(path.resolve(file));
  const texts: Record<string, string> = {
    ENOENT: `The folder ${folder} doesn't exist. Create it first.`,
    ENOTDIR: `${folder} isn't a folder. Choose another path.`,
    EACCES: `You have no permission to write to ${folder}. Choose another folder.`,
    EROFS: `The folder ${folder} is read-only. Choose another one.`,
    EEXIST: `${file} already exists and won't be overwritten.`,
  };
  const code = toErrorCode(error);
  if (isOutOfSpace(error))
    return `There isn't enough space in ${folder}. Free up space, or choose another folder.`;
  return texts[code] ?? `Can't write ${file}: ${toErrorMessage(error)}.`;
}

/**
 * Creates a file that only its owner can read, and overwrites none.
 * @throws UsageError
 */
export const openNewFile = (file: string): Promise<FileHandle> =>
  open(file, "wx+", 0o600).catch((error: unknown) => {
    throw new UsageError(escapeForTerminal(describeUnwritableFile(file, error)));
  });

/**
 * Gives a file a name that no other file has. A hard link guarantees that. Where there are none, as on exFAT and many
 * shares, the name is checked right before the rename.
 * @throws AppError
 */
export async function renameWithoutOverwrite(from: string, to: string): Promise<void> {
  const targetPathExists = () =>
    lstat(to).then(
      () => true,
      (error: NodeJS.ErrnoException) => (error.code === "ENOENT" ? false : Promise.reject(error)),
    );
  await link(from, to)
    .then(
      () => rm(from),
      async (cause: unknown) => {
        if (await targetPathExists())
          throw Object.assign(new Error("name in use", { cause }), { code: "EEXIST" });
        await rename(from, to);
      },
    )
    .catch((cause: unknown) => {
      throw new AppError("storage_failed", describeUnwritableFile(to, cause), { cause });
    });
}
