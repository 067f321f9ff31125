import { createHash } from "node:crypto";
import { gunzipSync, gzipSync } from "node:zlib";
import { memberOf } from "./archive-reader.ts";

const sumOf = (bytes: Buffer): string => createHash("sha256").update(bytes).digest("hex");

/** Changes the date of an archive. */
export const datedArchive = (archive: Buffer, atMs: number): Buffer =>
  replaceInMeta(archive, /-\d{13}"/, `-${Math.round(atMs)}"`);

/** Gives an archive's servers other IDs, so that Snapkeep doesn't recognize them. */
export const withUnknownServers = (archive: Buffer): Buffer =>
  replaceInMeta(archive, /"ID":"[0-9a-f]{8}-/g, '"ID":"00000000-');

/** @param replacement as long as what it replaces */
function replaceInMeta(archive: Buffer, pattern: RegExp, replacement: string): Buffer {
  const meta = memberOf(archive, "meta.json");
  const dated = Buffer.from(meta.toString("latin1").replace(pattern, replacement), "latin1");
  const tar = gunzipSync(archive);
  dated.copy(tar, tar.indexOf(meta));
  tar.write(sumOf(dated), tar.indexOf(sumOf(meta)), "latin1");
  return gzipSync(tar);
}
