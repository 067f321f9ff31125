import { execFile } from "node:child_process";
import { promisify } from "node:util";

const run = promisify(execFile);

/** How to simulate a full disk: the start of the command, and the path of the small folder. */
export interface SmallDisk {
  startedBy: string[];
  /** The system's error if it is full. */
  errorCode: "ENOSPC" | "EFBIG";
}

/**
 * Gives a process a folder of at most `bytes`. If the system supports user namespaces, that is a small private file
 * system that disappears with the process. Elsewhere, no file of the process can grow beyond `bytes`.
 */
export async function makeSmallDisk(folder: string, bytes: number): Promise<SmallDisk> {
  const mount = 'mount -t tmpfs -o "size=$1" small-disk "$2" && shift 2 && exec "$@"';
  const inNameSpace = ["unshare", "--user", "--map-root-user", "--mount", "sh", "-c", mount, "sh"];
  const startedBy = [...inNameSpace, String(bytes), folder];
  const works = await run(startedBy[0] ?? "", [...startedBy.slice(1), "true"]).then(
    () => true,
    () => false,
  );
  if (works) return { startedBy, errorCode: "ENOSPC" };
  const limit = 'ulimit -f "$1" && shift && exec "$@"';
  return { startedBy: ["sh", "-c", limit, "sh", String(Math.floor(bytes / 512))], errorCode: "EFBIG" };
}

/** Only limits the size of files, so that this fallback is also tested on systems with namespaces. */
export function makeFileLimit(bytes: number): SmallDisk {
  const limit = 'ulimit -f "$1" && shift && exec "$@"';
  return { startedBy: ["sh", "-c", limit, "sh", String(Math.floor(bytes / 512))], errorCode: "EFBIG" };
}
