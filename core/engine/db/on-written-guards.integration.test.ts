import { AsyncLocalStorage } from "node:async_hooks";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { openTestDatabase } from "#testing/test-records.ts";
import type { Database } from "./database.ts";
import { readSetting, writeSetting } from "./settings.ts";
import { withSharedReads } from "./shared-reads.ts";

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

it("a round reads a setting once, until it is written, and not in a transaction or after its end", async () => {
  const read = () => readSetting(db.prisma, "shared");
  // The comment hides the table, so this stands for another process.
  const writeUnseen = (value: string) =>
    db.prisma.$executeRawUnsafe(`/**/ UPDATE "Setting" SET "value" = ? WHERE "key" = 'shared'`, value);
  await writeSetting(db.prisma, "shared", "1");
  const readLater = await withSharedReads(async () => {
    await read();
    await writeUnseen("2");
    expect([await read(), await db.transaction(read)]).toEqual(["1", "2"]);
    await writeSetting(db.prisma, "shared", "3");
    expect(await read()).toBe("3");
    await writeUnseen("4");
    return AsyncLocalStorage.bind(read);
  });
  expect(await readLater()).toBe("4");
});

it("rolled back changes aren't reported", async () => {
  const failing = db.transaction(async (tx) => {
    await tx.setting.create(data("three"));
    throw new Error("on purpose");
  });
  await expect(failing).rejects.toThrow("on purpose");
  expect(told).toEqual([]);
});
