import path from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, expect, it } from "vitest";
import { openDatabase } from "#core/engine/db/index.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { createReadiness } from "./readiness.ts";

const migrationsFolder = fileURLToPath(new URL("../../../prisma/migrations", import.meta.url));
const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).toReversed()) await end();
});

async function open(storeFault: string | null = null) {
  const folder = makeTempFolder("snapkeep-ready-");
  const db = await openDatabase({ file: path.join(folder, "snapkeep.db"), migrationsFolder });
  ends.push(() => removeTempFolder(folder), db.close);
  let nowMs = 0;
  let isStopping = false;
  let isLooking = true;
  let lastCheckMs = 0;
  const readiness = createReadiness({
    supervisor: { listWorkerStates: () => [] },
    db,
    snapshots: { readDiskFault: async () => storeFault },
    getLastCheckMs: () => {
      if (isLooking) lastCheckMs = nowMs;
      return lastCheckMs;
    },
    isStopping: () => isStopping,
    clock: { nowMs: () => nowMs, monotonicMs: () => nowMs },
    log: createLogger("silent"),
  });
  return {
    db,
    readiness,
    pass: (ms: number) => {
      nowMs += ms;
    },
    stopLooking: () => {
      isLooking = false;
    },
    stop: () => {
      isStopping = true;
    },
  };
}

it("there is no problem while the database and archives can be written", async () => {
  const { readiness, stop } = await open();
  expect(await readiness.ready()).toEqual([]);
  expect(await readiness.alive()).toEqual([]);
  stop();
  expect(await readiness.ready()).toEqual(["Snapkeep is stopping."]);
});

it("a problem with the archive folder is reported", async () => {
  const { readiness } = await open("The archive disk is full.");
  expect(await readiness.ready()).toEqual(["The archive disk is full."]);
  expect(await readiness.alive()).toEqual([]);
});

it("a database that can't be written needs no restart, but one that hangs for two minutes does", async () => {
  const { db, readiness, pass } = await open();
  let release = () => {};
  const letsGo = new Promise<void>((resolve) => {
    release = resolve;
  });
  let held: Promise<void> | null = null;
  await new Promise<void>((begun) => {
    held = db.transaction(() => {
      begun();
      return letsGo;
    });
  });
  const pendingFaults = readiness.ready();
  expect(await readiness.alive()).toEqual([]);
  pass(121_000);
  expect(await readiness.alive()).toEqual(["The database has not responded for two minutes."]);
  release();
  await held;
  expect(await pendingFaults).toEqual([]);
  pass(6_000);
  expect(await readiness.alive()).toEqual([]);
});

it("schedules that are no longer checked need a restart", async () => {
  const { readiness, pass, stopLooking } = await open();
  stopLooking();
  pass(121_000);
  expect(await readiness.alive()).toEqual(["Schedules have not been checked for two minutes."]);
});

it("a missing table is reported as a database that can't be written", async () => {
  const { db, readiness, pass } = await open();
  expect(await readiness.ready()).toEqual([]);
  await db.prisma.$executeRawUnsafe('ALTER TABLE "Setting" RENAME TO "Gone"');
  pass(6_000);
  expect(await readiness.ready()).toEqual(["Can't write to the database."]);
});
