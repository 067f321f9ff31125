import { chmodSync, chownSync, statSync } from "node:fs";
import { chown, mkdir, stat } from "node:fs/promises";
import { userInfo } from "node:os";
import path from "node:path";
import { AppError } from "../errors.ts";

/**
 * Gives a new file or folder of root to the owner of its parent folder. Otherwise, a server that runs as
 * another user couldn't read it. Does nothing if the process isn't root.
 * @throws AppError `storage_failed` if the file system doesn't support owners.
 */
export function inheritFolderOwner(file: string): void {
  if (process.geteuid?.() !== 0) return;
  const { uid, gid } = statSync(path.dirname(file));
  const fileStats = statSync(file);
  if (fileStats.uid === uid && fileStats.gid === gid) return;
  try {
    chownSync(file, uid, gid);
  } catch (cause) {
    throw createOwnerError(file, uid, cause);
  }
}

/** The same without blocking the process, for a folder that may be on a file server. */
async function inheritFolderOwnerAsync(file: string): Promise<void> {
  if (process.geteuid?.() !== 0) return;
  const { uid, gid } = await stat(path.dirname(file));
  const fileStats = await stat(file);
  if (fileStats.uid === uid && fileStats.gid === gid) return;
  await chown(file, uid, gid).catch((cause: unknown) => {
    throw createOwnerError(file, uid, cause);
  });
}

const createOwnerError = (file: string, uid: number, cause: unknown): AppError =>
  new AppError(
    "storage_failed",
    `Can't change the owner of ${file} to the owner of its folder (UID ${uid}). Run this command as that user, not as root.`,
    { cause },
  );

/** Lets only its owner read a file. Another user's file isn't changed: a pod with a new UID reads it through the group. */
export function makePrivateIfOwn(file: string): void {
  if (statSync(file).uid === process.geteuid?.()) chmodSync(file, 0o600);
}

/** The user of this process. Containers often run under a UID that has no name. */
export function readProcessUserName(): string {
  try {
    return userInfo().username;
  } catch {
    return `UID ${process.geteuid?.()}`;
  }
}

/** Whether a file of the user `uid` can move into this folder without a change of its owner. */
export function canMoveWithoutOwnerChange(folder: string, uid: number): boolean {
  return process.geteuid?.() !== 0 || statSync(folder).uid === uid;
}

/** Creates a folder that only Snapkeep can read, and its missing parents. */
export async function makePrivateFolder(folder: string): Promise<void> {
  const firstCreated = await mkdir(folder, { recursive: true, mode: 0o700 });
  if (firstCreated === undefined) return;
  const subfolderNames = path.relative(firstCreated, path.resolve(folder)).split(path.sep).filter(Boolean);
  let createdFolder = firstCreated;
  await inheritFolderOwnerAsync(createdFolder);
  for (const name of subfolderNames) {
    createdFolder = path.join(createdFolder, name);
    await inheritFolderOwnerAsync(createdFolder);
  }
}
