import { createHash } from "node:crypto";
import { gunzipSync, gzipSync } from "node:zlib";
import { memberOf } from "./archive-reader.ts";

const sumOf = (bytes: Buffer): string => createHash("sha256").update(bytes).digest("hex");

/** Changes the date of an archive. */
export function datedArchive(archive: Buffer, atMs: number): Buffer {
  const meta = memberOf(archive, "meta.json");
  const dated = Buffer.from(meta.toString("latin1").replace(/-\d{13}"/, `-${Math.round(atMs)}"`), "latin1");
  const tar = gunzipSync(archive);
  dated.copy(tar, tar.indexOf(meta));
  tar.write(sumOf(dated), tar.indexOf(sumOf(meta)), "latin1");
  return gzipSync(tar);
}
