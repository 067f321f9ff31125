import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { layFreshRecords, migrationsFolder } from "#testing/fresh-records.ts";
import { openServerDatabase } from "./open-server-database.ts";

async function start(dataFolder: string, variables: Record<string, string> = {}): Promise<void> {
  const env = readEnv({ SNAPKEEP_DATA: dataFolder, ...variables });
  const log = createLogger("silent");
  const records = await openServerDatabase({
    env,
    dataFolder,
    migrationsFolder,
    log,
    onWritten: () => undefined,
    lease: null,
  });
  await records.closeDatabaseAndUnlock();
}
const listFiles = (folder: string): string[] => readdirSync(folder, { recursive: true, encoding: "utf8" });
const newDatabaseEnv = { SNAPKEEP_NEW_DATABASE: "true" };

it.each<[string, Record<string, string>]>([
  ["before it had a database", { "instance.lock": "", "archives/s-1.snap": "" }],
  ["in its first migration", { "snapkeep.db": "", "snapkeep.db-wal": "" }],
])("a first start that was killed %s can be repeated", async (_, files) => {
  const folder = folderWith(files);
  await start(folder);
  expect(readFileSync(path.join(folder, "snapkeep.db")).length).toBeGreaterThan(0);
});

it.each([
  ["starts", /backup --restore.*SNAPKEEP_NEW_DATABASE=true/],
  ["audit/anchors.jsonl", /backup --restore/],
  ["snapkeep.db-wal", /backup --restore/],
  ["postgresql.used", /Set SNAPKEEP_DATABASE_URL/],
])("a folder with %s and no database stays as it is", async (name, advice) => {
  const folder = folderWith({ [name]: "old" });
  const namesBefore = listFiles(folder);
  await expect(start(folder)).rejects.toThrow(advice);
  expect(listFiles(folder)).toEqual(namesBefore);
  expect(readFileSync(path.join(folder, name), "utf8")).toBe("old");
});

it("SNAPKEEP_NEW_DATABASE starts empty, and keeps the old write-ahead log", async () => {
  const folder = folderWith({ starts: "3", "snapkeep.db-wal": "old" });
  await start(folder, newDatabaseEnv);
  const movedLogs = listFiles(folder).filter((name) => /^replaced-.*-wal$/.test(name));
  expect(movedLogs.map((name) => readFileSync(path.join(folder, name), "utf8"))).toEqual(["old"]);
  expect(existsSync(path.join(folder, "snapkeep.db"))).toBe(true);
});

it("SNAPKEEP_NEW_DATABASE leaves the write-ahead log of an existing database in place", async () => {
  const folder = folderWith({ "snapkeep.db-wal": "" });
  layFreshRecords(path.join(folder, "snapkeep.db"));
  await start(folder, newDatabaseEnv);
  expect(listFiles(folder).join()).not.toContain("replaced-");
});
