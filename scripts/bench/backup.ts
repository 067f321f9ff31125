// npx tsx scripts/bench/backup.ts folder: measures how much a destination receives in a day, with the database that
// audit.ts has left in the folder.
import { statSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { packPart } from "#core/backup/self/pack-part.ts";
import { createDatabaseImages, openDatabase } from "#core/engine/db/index.ts";
import { systemClock } from "#core/kernel/clock.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { createAuditService, systemSubject } from "#core/platform/audit/index.ts";
import { testChainKey } from "#testing/data/audit-log.ts";

const folder = process.argv[2] ?? "";
/** An hour, a part every ten minutes. */
const parts = 6;
/** The average for one entry in 30 seconds. */
const entriesPerPart = 20;
const file = path.join(folder, "snapkeep.db");
const migrationsFolder = fileURLToPath(new URL("../../prisma/migrations", import.meta.url));
const db = await openDatabase({ file, migrationsFolder });
const images = createDatabaseImages(db, file);
const audit = createAuditService({
  db,
  clock: systemClock,
  log: createLogger("warn"),
  chainKey: testChainKey,
  folder: path.join(folder, "audit"),
});
const part = path.join(folder, "part.tar.gz");

async function pack(before: Buffer | null) {
  const startMs = performance.now();
  const { user, system } = process.cpuUsage();
  const sums = await images.read((image) =>
    packPart({
      file: part,
      image,
      files: [],
      before,
      isEncrypted: false,
      sign: () => "",
      dataFolder: folder,
      version: "bench",
      clock: systemClock,
      signal: new AbortController().signal,
    }),
  );
  const after = process.cpuUsage();
  return {
    sums,
    bytes: statSync(part).size,
    ms: performance.now() - startMs,
    cpuMs: (after.user + after.system - user - system) / 1_000,
  };
}

const first = await pack(null);
let sums = first.sums;
const later: { bytes: number; cpuMs: number }[] = [];
for (let round = 0; round < parts; round += 1) {
  for (let entry = 0; entry < entriesPerPart; entry += 1) {
    const target = { id: `s-bench-${round}-${entry}`, label: `dc1, s-bench-${round}-${entry}` };
    await audit.write(systemSubject({ action: "snapshot.take", by: "schedule", target }), "ok");
  }
  const { bytes, cpuMs, sums: next } = await pack(sums);
  sums = next ?? sums;
  later.push({ bytes, cpuMs });
}
const median = (values: number[]) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
console.log(
  JSON.stringify({
    databaseBytes: statSync(file).size,
    firstBytes: first.bytes,
    firstSeconds: first.ms / 1_000,
    dayBytes: (later.reduce((sum, { bytes }) => sum + bytes, 0) * 144) / parts,
    cpuMs: median(later.map(({ cpuMs }) => cpuMs)),
  }),
);
await db.close();
images.close();
