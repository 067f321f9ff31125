// Fills the stopped installation of the environment with a fleet's history, made from copies of its few real rows.
// Arguments: `history DAYS` or `tenfold`. Prints what the database contains afterwards, as JSON.
import path from "node:path";
import { fileURLToPath } from "node:url";
import { planRetention } from "#core/backup/retention/index.ts";
import { noRules, usualRules } from "#core/backup/retention/names.ts";
import { openDatabase, openPostgresql } from "#core/engine/db/index.ts";
import { readEnv } from "#core/kernel/env.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { createPostgresqlSource } from "#core/runtime/database/postgresql-marks.ts";
import { chainKeysOf } from "#core/runtime/keyring/keyring.ts";
import { keyOfCommand } from "#core/runtime/keyring/master-key.ts";
import { addAuditEntries } from "./seed-audit.ts";
import { addFiles } from "./seed-files.ts";
import { createRows, createSlots, type Slot } from "./seed-rows.ts";
import { resetSpeedSettings, speedUp } from "./seed-speed.ts";
import { readSizes } from "./sizes.ts";

const [step, days = "365"] = process.argv.slice(2);
const env = readEnv(process.env);
const dataFolder = path.resolve(env.SNAPKEEP_DATA);
const migrationsFolder = fileURLToPath(new URL("../../../prisma/migrations", import.meta.url));
const db =
  env.SNAPKEEP_DATABASE_URL === undefined
    ? await openDatabase({ file: path.join(dataFolder, "snapkeep.db"), migrationsFolder })
    : await openPostgresql({
        ...createPostgresqlSource(env, env.SNAPKEEP_DATABASE_URL),
        migrationsFolder: `${migrationsFolder}-postgresql`,
        lease: null,
        statementMs: hourMs,
      });
const { prisma } = db;
await speedUp(db);
const rows = await createRows(db);
const nowMs = Date.now();

/** What the usual rules kept an hour ago, so that each datacenter has something to delete. */
function selectKeptSlots(slots: readonly Slot[]): Slot[] {
  const candidates = slots.slice(0, -1).map(({ id, atMs }) => ({
    id,
    state: "verified" as const,
    takenAt: atMs,
    receivedAt: atMs,
    pinned: false,
    isProven: false,
  }));
  const reasons = planRetention(candidates, { ...noRules, ...usualRules }, nowMs - hourMs);
  return slots.filter(({ id }) => reasons.get(id)?.length !== 0);
}

async function addHistory(): Promise<void> {
  const hours = Number(days) * 24;
  // The schedules are due at the minute before the first real snapshot.
  const latestMs = Math.floor(rows.firstAtMs / 60_000 - 1) * 60_000;
  const slots = createSlots(
    Array.from({ length: hours }, (_, hour) => latestMs - (hours - 1 - hour) * hourMs),
  );
  const keptSlots = selectKeptSlots(slots);
  const deleted = slots.filter((slot) => !keptSlots.includes(slot));
  // Copies outlive their snapshots by 30 days. The oldest ones have just expired.
  const outliving = deleted.filter(({ deletedAtMs }) => deletedAtMs > nowMs - 30 * dayMs - hourMs);
  await rows.dateSettingsBack(
    new Date(latestMs - hours * hourMs),
    `${new Date(latestMs).getUTCMinutes()} * * * *`,
  );
  await rows.addRuns(slots);
  // One schedule catches up at the start.
  await prisma.scheduleRun.deleteMany({
    where: { dueAt: new Date(latestMs), clusterId: rows.real.clusterId ?? "" },
  });
  await rows.addDeletions(deleted);
  await rows.addDrillsAndAlerts(slots.filter((_, hour) => hour % 168 === 0));
  await rows.addSnapshots(keptSlots);
  await rows.markSearched(new Date(latestMs - hourMs));
  await rows.addCopies(outliving, { haveLeft: true });
  await addFiles(rows, dataFolder, { stored: keptSlots, copied: [...keptSlots, ...outliving] });
  const { chainKey } = chainKeysOf(await keyOfCommand({ env, dataFolder, db }));
  await addAuditEntries(db, chainKey, { slots, deleted, datacenters: rows.datacenters });
}

/** They are below the minimum age, so retention has to judge all of them, and keeps them. */
async function addNineTimesAsMany(): Promise<void> {
  const count = Math.round((9 * (await prisma.snapshot.count())) / rows.datacenters.length);
  const slots = createSlots(
    Array.from({ length: count }, (_, at) => nowMs - Math.round((22 - (20 * at) / count) * hourMs)),
  );
  await rows.addRuns(slots);
  await rows.addSnapshots(slots);
  await addFiles(rows, dataFolder, { stored: slots, copied: slots });
}

await (step === "history" ? addHistory() : addNineTimesAsMany());
await resetSpeedSettings(db);
console.log(JSON.stringify({ results: await readSizes(db) }));
await db.close();
