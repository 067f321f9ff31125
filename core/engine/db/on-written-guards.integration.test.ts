import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { openTestDatabase } from "#testing/test-records.ts";
import type { Database } from "./database.ts";

let folder: string;
let db: Database;
let told: string[][] = [];

beforeAll(async () => {
  folder = makeTempFolder("snapkeep-written-");
  const onWritten = (tables: ReadonlySet<string>) => void told.push([...tables].sort());
  db = await openTestDatabase(folder, { onWritten });
});
afterAll(async () => {
  await db?.close();
  removeTempFolder(folder);
});
beforeEach(() => {
  told = [];
});

const data = (key: string) => ({ data: { key, value: "1" } });

it("writes are reported, including raw SQL, and reads aren't", async () => {
  await db.prisma.setting.create(data("one"));
  await db.prisma.setting.findMany();
  await db.prisma.$executeRawUnsafe('UPDATE "Setting" SET "value" = ? WHERE "key" = ?', "2", "one");
  expect(told).toEqual([["Setting"], ["Setting"]]);
});

it("a transaction is reported once, when it is committed", async () => {
  await db.transaction(async (tx) => {
    await tx.setting.create(data("two"));
    await tx.ticket.deleteMany();
    expect(told).toEqual([]);
  });
  expect(told).toEqual([["Setting", "Ticket"]]);
});

it("rolled back changes aren't reported", async () => {
  const failing = db.transaction(async (tx) => {
    await tx.setting.create(data("three"));
    throw new Error("on purpose");
  });
  await expect(failing).rejects.toThrow("on purpose");
  expect(told).toEqual([]);
});
