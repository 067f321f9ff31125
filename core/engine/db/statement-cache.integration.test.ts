import path from "node:path";
import Sqlite from "better-sqlite3";
import { afterEach, beforeEach, expect, it } from "vitest";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { removeTempFolder } from "#testing/leftovers.ts";
import { newDataFolder } from "#testing/runtime.ts";
import { type Database, openDatabase } from "./database.ts";

let folder: string;
let db: Database;
beforeEach(async () => {
  folder = newDataFolder();
  db = await openDatabase({ file: path.join(folder, "snapkeep.db"), migrationsFolder });
  for (let i = 0; i < 300; i += 1) await db.prisma.setting.create({ data: { key: `k${i}`, value: `v${i}` } });
});
afterEach(async () => {
  await db.close();
  removeTempFolder(folder);
});

const read = async (key: string) => (await db.prisma.setting.findUnique({ where: { key } }))?.value;

it("a cached statement runs with the values of each query", async () => {
  expect(await Promise.all(["k1", "k2", "none", "k1"].map(read))).toEqual(["v1", "v2", undefined, "v1"]);
  await db.prisma.setting.update({ where: { key: "k1" }, data: { value: "new" } });
  expect(await read("k1")).toBe("new");
});

it("more statements than the cache holds work, including the first ones", async () => {
  const keys = Array.from({ length: 300 }, (_, at) => `k${at}`);
  const count = (n: number) => db.prisma.setting.count({ where: { key: { in: keys.slice(0, n) } } });
  for (let n = 0; n <= 300; n += 1) expect(await count(n)).toBe(n);
  expect(await count(1)).toBe(1);
});

it("a table changed by another program is read correctly", async () => {
  expect(await db.prisma.$queryRaw`SELECT * FROM "Setting" WHERE "key" = 'k1'`).toEqual([
    { key: "k1", value: "v1" },
  ]);
  const other = new Sqlite(path.join(folder, "snapkeep.db"));
  other.exec(`ALTER TABLE "Setting" ADD COLUMN "more" INTEGER DEFAULT 7`);
  other.close();
  expect(await read("k1")).toBe("v1");
  expect(await db.prisma.$queryRaw`SELECT * FROM "Setting" WHERE "key" = 'k1'`).toEqual([
    { key: "k1", value: "v1", more: 7 },
  ]);
});
