import { statSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { toAppError } from "../errors.ts";

/** Credentials from files, which Vault's agent, cert-manager and others renew while Snapkeep runs. */
export type FollowedFiles<Value> = {
  /** Returns the current value, and the same object as long as nothing changes. */
  read: () => Value;
  /** Why a renewed file isn't used and the previous one still is, or null. */
  getProblem: () => string | null;
};

/** A new file may be incomplete for a moment, and the previous credentials still work for a while. */
const settledMs = 1_000;

/**
 * Follows files that belong together, such as a certificate and its key. A read checks whether they have changed.
 * @param source.next reads them again, and throws an AppError if they can't be used.
 */
export function createFileReloader<Value>(source: {
  files: () => readonly string[];
  first: () => Value;
  next: (before: Value) => Value;
}): FollowedFiles<Value> {
  let loadedStamp = readFilesStamp(source.files());
  let value = source.first();
  let checkedAtMs = Date.now();
  let problem: string | null = null;

  function reloadIfChanged(): void {
    const stamp = readFilesStamp(source.files());
    if (stamp.text === loadedStamp.text) {
      problem = null;
      return;
    }
    if (Math.abs(Date.now() - stamp.newestMs) < settledMs) return;
    try {
      const next = source.next(value);
      // If only the modification time changed, existing connections stay open.
      if (!isDeepStrictEqual(next, value)) value = next;
      loadedStamp = stamp;
      problem = null;
    } catch (error) {
      problem = `${toAppError(error).userMessage} Snapkeep keeps using the previous credentials.`;
    }
  }

  return {
    read: () => {
      if (Math.abs(Date.now() - checkedAtMs) >= settledMs) {
        checkedAtMs = Date.now();
        reloadIfChanged();
      }
      return value;
    },
    getProblem: () => problem,
  };
}

/** Detects changes of the files without reading them, also if a symbolic link now points to another file. */
function readFilesStamp(files: readonly string[]): { text: string; newestMs: number } {
  let newestMs = 0;
  const parts = files.map((file) => {
    try {
      const { ino, size, mtimeMs } = statSync(file);
      newestMs = Math.max(newestMs, mtimeMs);
      return `${file} ${ino} ${size} ${mtimeMs}`;
    } catch {
      // The following read reports the reason.
      return "none";
    }
  });
  return { text: parts.join("\n"), newestMs };
}
