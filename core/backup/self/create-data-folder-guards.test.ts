import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { type NewFiles, restoreIntoDataFolder } from "./create-data-folder.ts";
import { journalName, lockName } from "./leftovers.ts";

type Files = Record<string, string>;
type Options = { isRehearsal?: boolean; settings?: Files; meanwhile?: (newFiles: NewFiles) => unknown };

const database = { "snapkeep.db": "new" };
const old = (...names: string[]): Files => Object.fromEntries(names.map((name) => [name, `old ${name}`]));

function restore(folder: string, files: Files, { isRehearsal = false, settings, meanwhile }: Options = {}) {
  const env = readEnv({ SNAPKEEP_DATA: folder, ...settings }, isRehearsal);
  const backup = { ...database, ...files };
  return restoreIntoDataFolder({ env, withArchives: true }, async (newFiles) => {
    for (const [name, text] of Object.entries(backup)) await newFiles.write(name, [Buffer.from(text)]);
    await meanwhile?.(newFiles);
    return { names: Object.keys(backup) };
  });
}

function filesIn(folder: string): Files {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== lockName)
    .map((entry) => path.join(entry.parentPath, entry.name));
  return Object.fromEntries(files.map((file) => [path.relative(folder, file), readFileSync(file, "utf8")]));
}

it.each<[string, Files]>([
  ["snapkeep.db-wal", {}],
  ["snapkeep.db-shm", {}],
  ["snapkeep.db-journal", {}],
  ["rehearsal", {}],
  ["audit/anchors.jsonl", {}],
  ["audit/anchors.jsonl", { "audit/anchors.jsonl": "new" }],
  ["secret.key", { "secret.key": "from before a rotation" }],
  ["archives/s-1.snap", { "archives/s-1.snap": "new" }],
])("%s is moved aside for a backup with %j", async (name, backup) => {
  const folder = folderWith(old(name));
  const { replaced } = await restore(folder, backup);
  expect(replaced).toEqual([{ folder: expect.stringMatching(/replaced-\d{8}T\d{6}Z/), names: [name] }]);
  const movedName = path.relative(folder, path.join(replaced[0]?.folder ?? "", name));
  expect(filesIn(folder)).toEqual({ ...database, ...backup, [movedName]: `old ${name}` });
});

it("identical files stay, and so do those that the backup lacks, such as the key", async () => {
  const backup = old("archives/s-1.snap", "audit/anchors.jsonl");
  const files = {
    ...backup,
    ...old("secret.key", "archives/s-2.snap", "notes.restoring", "own/a.restoring"),
  };
  const folder = folderWith(files);
  expect((await restore(folder, backup)).replaced).toEqual([]);
  expect(filesIn(folder)).toEqual({ ...files, ...database });
});

it("a backup that fails its verification changes nothing, whatever the journal lists", async () => {
  const folder = folderWith(old("secret.key", "snapkeep.db-wal", "archives/s-1.snap"));
  writeFileSync(path.join(folder, journalName), path.join(folder, "secret.key"));
  const files = filesIn(folder);
  const meanwhile = () => Promise.reject(new Error("damaged"));
  const backup = { "secret.key": "new", ...old("archives/s-1.snap") };
  await expect(restore(folder, backup, { meanwhile })).rejects.toThrow("damaged");
  expect(filesIn(folder)).toEqual(files);
});

const failLastRename = (newFiles: NewFiles): void => rmSync(newFiles.temporaryPath("snapkeep.db"));

it("failed and repeated restores keep every earlier file", async () => {
  const folder = folderWith({ "secret.key": "a" });
  await expect(restore(folder, { "secret.key": "b" }, { meanwhile: failLastRename })).rejects.toThrow();
  await restore(folder, { "secret.key": "c" });
  renameSync(path.join(folder, "snapkeep.db"), path.join(folder, "damaged.db"));
  await restore(folder, { "secret.key": "d" });
  expect(Object.values(filesIn(folder)).sort()).toEqual(["a", "b", "c", "d", "new", "new"]);
});

it("a rehearsal can be repeated after interruptions", async () => {
  const unfinished = old("snapkeep.db.restoring", "snapkeep.db.restoring-wal", "archives/s-1.snap.restoring");
  const folder = folderWith({ ...unfinished, ...old("lost+found/#12") });
  const rehearse = (options: Options) =>
    restore(folder, { "secret.key": "new" }, { ...options, isRehearsal: true });
  await expect(rehearse({ meanwhile: failLastRename })).rejects.toThrow("ENOENT");
  await expect(rehearse({ meanwhile: failLastRename })).rejects.toThrow("ENOENT");
  await rehearse({});
  expect(Object.keys(filesIn(folder)).sort()).toEqual([
    "lost+found/#12",
    "rehearsal",
    "secret.key",
    "snapkeep.db",
  ]);
});

it.each<[string, Options, string]>([
  ["snapkeep.db", {}, "already has a database"],
  ["snapkeep.db", { isRehearsal: true }, "A rehearsal needs an empty folder"],
  [
    "archives/s-1.snap",
    { isRehearsal: true },
    "(it contains archives/s-1.snap). A rehearsal needs an empty folder",
  ],
  ["secret.key", { settings: { SNAPKEEP_DATABASE_URL: "postgres://127.0.0.1/unused" } }, "With PostgreSQL"],
  ["postgresql.used", {}, "With PostgreSQL"],
  ["database.url", {}, "With PostgreSQL"],
])("a folder with %s is refused and unchanged, given %j", async (name, options, message) => {
  const folder = folderWith(old(name));
  await expect(restore(folder, {}, options)).rejects.toThrow(message);
  expect(filesIn(folder)).toEqual(old(name));
});

it("a second restore leaves the files of a running one", async () => {
  const folder = folderWith({});
  const meanwhile = () => expect(restore(folder, {})).rejects.toMatchObject({ code: "conflict" });
  await restore(folder, {}, { meanwhile });
  expect(filesIn(folder)).toEqual(database);
});
