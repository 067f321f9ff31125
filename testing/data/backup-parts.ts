import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { gunzipSync, gzipSync } from "node:zlib";
import { pack } from "tar-stream";
import { readTarEntries } from "#core/backup/self/tar-entries.ts";

/** The files in a part of a database backup, or in an archive. */
export async function unpack(packed: Buffer): Promise<Map<string, Buffer>> {
  const files = new Map<string, Buffer>();
  for await (const entry of readTarEntries(Readable.from([gunzipSync(packed)])))
    files.set(entry.header.name, await buffer(entry));
  return files;
}

export async function repack(files: Iterable<[string, Buffer]>): Promise<Buffer> {
  const tar = pack();
  for (const [name, content] of files) tar.entry({ name }, content);
  tar.finalize();
  return gzipSync(await buffer(tar));
}

const blockBytes = 16 * 1024;
const sha256 = (content: Buffer): Buffer => createHash("sha256").update(content).digest();

/** Writes a series as released versions did, without an owner or signatures: one part for each state of a database. */
export async function writeEarlierSeries(
  disk: string,
  at: Date,
  databases: readonly Buffer[],
): Promise<string> {
  const id = `${at.toISOString().slice(0, 19).replaceAll(":", "-")}Z-1f2e3d4c`;
  const folder = path.join(disk, "snapkeep-database", id);
  mkdirSync(folder, { recursive: true });
  for (const [part, database] of databases.entries()) {
    const blocks = Array.from({ length: Math.ceil(database.length / blockBytes) }, (_, block) => block);
    const sums = blocks.map((block) =>
      sha256(database.subarray(block * blockBytes, (block + 1) * blockBytes)),
    );
    const about = {
      format: 1,
      version: "0.1.0",
      lastEntry: 0,
      bytes: database.length,
      files: [],
      at: new Date(at.getTime() + part * 600_000).toISOString(),
      sum: sha256(Buffer.concat(sums)).toString("hex"),
      blocks: part === 0 ? null : blocks,
    };
    const packed = await repack([
      ["about.json", Buffer.from(JSON.stringify(about))],
      [part === 0 ? "snapkeep.db" : "snapkeep.db.changes", database],
    ]);
    writeFileSync(path.join(folder, `${String(part).padStart(6, "0")}.tar.gz`), packed);
  }
  return id;
}
