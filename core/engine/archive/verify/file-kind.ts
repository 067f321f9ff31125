import { constants, gunzipSync } from "node:zlib";
import { decodeTarHeader, tarBlockBytes } from "../container/tar-header.ts";
import { archiveMemberNames } from "../contract.ts";
import { diagnoseWrongFileStart, isTar, isUnsupportedContainer } from "./recognize.ts";

/** How much of a file `detectFileKind` reads. */
export const startBytes = 8 * 1024;
/** A compressed archive in a .tar.gz in a .tar. A gzip file can contain itself, so there has to be a limit. */
export const wrappersMax = 4;

/**
 * `archive`: it begins like a snapshot. Only a verification tells whether it is complete, and Consul's rather than
 * Vault's or Nomad's. `wrapped`: a snapshot in another gzip or tar file, or one without its compression. `damaged`: it
 * may have been a snapshot, and a verification says what happened to it. `other`: its first bytes show no snapshot.
 */
export type FileKind =
  { kind: "archive" | "wrapped" | "damaged" } | { kind: "other"; text: string; inside: Inside };
/** Whether a snapshot can still be inside: later in a `tar` file, or in a format that is `closed` to Snapkeep. */
type Inside = "nothing" | "tar" | "closed";

const createOtherKind = (text: string, inside: Inside = "nothing"): FileKind => ({
  kind: "other",
  text,
  inside,
});

const unknown = "This isn't a Consul snapshot.";

export const isGzip = (start: Buffer): boolean => start[0] === 0x1f && start[1] === 0x8b;

/** Whether these bytes begin the tar file inside of a snapshot. A large member has a PAX header with a longer name. */
export function isSnapshotTar(start: Buffer): boolean {
  const [name = ""] = start.toString("latin1", 0, 100).split("\0");
  return archiveMemberNames.some((member) => name.replace(/^(\.\/)?(PaxHeaders?[^/]*\/)?/, "") === member);
}

/** Tells what a file is by its first `startBytes`, whatever its name. */
export const detectFileKind = (start: Buffer): FileKind => detectNestedKind(start, wrappersMax);

function detectNestedKind(bytes: Buffer, wrappers: number): FileKind {
  const start = bytes.subarray(0, startBytes);
  if (start.length === 0) return createOtherKind("The file is empty.");
  if (wrappers < 0)
    return createOtherKind("This file has too many layers of gzip and tar. Extract it first.", "closed");
  if (isGzip(start)) {
    const inner = tryGunzip(start);
    if (inner === null || inner.length === 0) return { kind: "damaged" };
    if (isSnapshotTar(inner)) return { kind: "archive" };
    const innerKind = detectNestedKind(inner, wrappers - 1);
    if (innerKind.kind !== "other") return { kind: "wrapped" };
    return innerKind.text === unknown
      ? createOtherKind("This gzip file isn't a Consul snapshot.")
      : innerKind;
  }
  if (isTar(start)) {
    const mayBeSnapshot = (member: Buffer) => detectNestedKind(member, wrappers - 1).kind !== "other";
    if (isSnapshotTar(start) || extractTarMembers(start).some(mayBeSnapshot)) return { kind: "wrapped" };
    return createOtherKind("This tar file isn't a Consul snapshot.", "tar");
  }
  const recognizedFault = diagnoseWrongFileStart(start);
  if (recognizedFault?.code === "REWRITTEN") return { kind: "damaged" };
  return createOtherKind(
    recognizedFault?.message ?? unknown,
    isUnsupportedContainer(start) ? "closed" : "nothing",
  );
}

function tryGunzip(start: Buffer): Buffer | null {
  try {
    return gunzipSync(start, { finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    return null;
  }
}

/** The beginnings of the files that start within these bytes of a tar file. */
function extractTarMembers(tar: Buffer): Buffer[] {
  const members: Buffer[] = [];
  try {
    for (let at = 0; isTar(tar.subarray(at));) {
      const { bytes, kind } = decodeTarHeader(tar.subarray(at, at + tarBlockBytes), at);
      at += tarBlockBytes;
      if (kind === "file") members.push(tar.subarray(at, at + bytes));
      at += Math.ceil(bytes / tarBlockBytes) * tarBlockBytes;
    }
  } catch {
    // The header is damaged or cut off, so nothing more is known.
  }
  return members;
}
