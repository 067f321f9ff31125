import path from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import Sqlite from "better-sqlite3";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { type Database, openDatabase } from "./database.ts";

let folder: string;
let db: Database;
let other: Sqlite.Database;

beforeEach(async () => {
  folder = makeTempFolder("snapkeep-locked-");
  const file = path.join(folder, "snapkeep.db");
  db = await openDatabase({ file, migrationsFolder });
  other = new Sqlite(file);
});
afterEach(async () => {
  other?.close();
  await db?.close();
  removeTempFolder(folder);
});

const add = (key: string) => db.prisma.setting.create({ data: { key, value: "1" } });
const keys = async () =>
  (await db.prisma.setting.findMany({ orderBy: { key: "asc" } })).map(({ key }) => key);

describe("while another program locks the database", () => {
  it.each<[string, () => Promise<unknown>, string]>([
    ["a row", () => add("a"), "a"],
    [
      "a transaction",
      () => db.transaction((tx) => tx.setting.create({ data: { key: "b", value: "1" } })),
      "b",
    ],
    ["raw SQL", () => db.prisma.$executeRaw`INSERT INTO "Setting" VALUES ('c', '1')`, "c"],
  ])("%s waits for it, and is written once", async (_name, write, key) => {
    other.exec("BEGIN EXCLUSIVE");
    let ended = false;
    const written = write().finally(() => {
      ended = true;
    });
    // If the database blocked the event loop, the write would finish first.
    await pause(1_000);
    // Reads return the state before the write.
    expect(await keys()).toEqual([]);
    expect(ended).toBe(false);
    other.exec("COMMIT");
    await written;
    expect(await keys()).toEqual([key]);
  });

  it("a write fails after ten seconds and changes nothing", async () => {
    other.exec("BEGIN EXCLUSIVE");
    const startMs = performance.now();
    await expect(add("d")).rejects.toThrow();
    expect(performance.now() - startMs).toBeGreaterThan(9_000);
    other.exec("COMMIT");
    expect(await keys()).toEqual([]);
  });
});
