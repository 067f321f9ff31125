import { linkSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import type Sqlite from "better-sqlite3";
import { createContentsIndexWriter } from "#core/engine/archive/contents-index/index.ts";
import { verifyArchive } from "#core/engine/archive/index.ts";
import { createInspector } from "#core/engine/archive/inspect/inspector.ts";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";

const keys = 100_000;
const kvsType = 2;
/** The datacenter of the snapshots with an index. All others are only rows. */
export const indexedDatacenter = { clusterId: "c-indexed", datacenter: "dc1" };

/** Adds snapshots of the same state with 100,000 keys, each with the index of its contents. */
export async function addIndexedSnapshots(db: Sqlite.Database, folder: string, count: number): Promise<void> {
  // Consul writes keys in this order.
  const names = Array.from(
    { length: keys },
    (_, at) => `apps/team-${String(at % 1_000).padStart(4, "0")}/key-${at}`,
  ).sort();
  const records = names.map((name, at) => ({
    type: kvsType,
    value: kvsEntry(name, Buffer.from(`value ${at}`), at + 1),
  }));
  const archive = writeArchive({ records });
  const pieces: Uint8Array[] = [];
  const writer = createContentsIndexWriter({
    onBytes: (bytes) => pieces.push(bytes),
    fingerprintOf: () => "",
  });
  const report = await verifyArchive(Readable.from([archive]), { visitor: writer });
  const stateSha256 = report.digests.stateSha256 ?? "";
  const inspection = JSON.parse(JSON.stringify(createInspector({ kvDepth: 0 }).result(report)));
  writer.finish({ stateSha256, lastIndex: keys, stateBytes: report.stateBytes, inspection });
  const archives = path.join(folder, "archives");
  mkdirSync(archives, { recursive: true, mode: 0o700 });
  const [whole, index] = [path.join(archives, "first.snap"), path.join(archives, "first.contents")];
  writeFileSync(whole, archive, { mode: 0o600 });
  writeFileSync(index, Buffer.concat(pieces), { mode: 0o600 });
  const insert = db.prepare(
    `INSERT INTO "Snapshot" (id, state, takenAt, startedAt, clusterId, clusterName, datacenter, source, mode, byName,
       correlationId, stateSha256, archiveBytes) VALUES (?, 'verified', ?, ?, ?, 'indexed', ?, 'api', 'consistent', 'ada', ?, ?, ?)`,
  );
  db.transaction(() => {
    for (let at = 0; at < count; at++) {
      const id = `s-indexed${String(at).padStart(6, "0")}`;
      linkSync(whole, path.join(archives, `${id}.snap`));
      linkSync(index, path.join(archives, `${id}.contents`));
      const takenAt = new Date(Date.now() - (count - at) * 3_600_000).toISOString().replace("Z", "+00:00");
      const { clusterId, datacenter } = indexedDatacenter;
      insert.run(id, takenAt, takenAt, clusterId, datacenter, `x-${id}`, stateSha256, archive.length);
    }
  })();
}
