import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { expect, it, onTestFinished } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { createDataFolder, type NewFiles } from "./create-data-folder.ts";
import { journalName } from "./leftovers.ts";

function folderWith(files: readonly string[], renamed: readonly string[] = []): string {
  const folder = makeTempFolder("snapkeep-land-");
  onTestFinished(() => removeTempFolder(folder));
  for (const name of files) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), "old");
  }
  if (renamed.length > 0)
    writeFileSync(path.join(folder, journalName), renamed.map((name) => path.join(folder, name)).join("\n"));
  return folder;
}
const create = (folder: string, meanwhile: (newFiles: NewFiles) => Promise<unknown> = async () => null) =>
  createDataFolder(
    { env: readEnv({ SNAPKEEP_DATA: folder }, false), withArchives: true },
    async (newFiles) => {
      await newFiles.write("snapkeep.db", Readable.from([Buffer.from("new")]));
      await meanwhile(newFiles);
      return { names: ["snapkeep.db"] };
    },
  );

it.each<[string, string[], string[]]>([
  ["while it had the database open", ["snapkeep.db.restoring", "snapkeep.db.restoring-wal"], []],
  [
    "between two renames",
    ["secret.key", "rehearsal", "archives/s-1.snap", "archives/s-2.snap.restoring"],
    ["secret.key", "rehearsal", "archives/s-1.snap", "archives/s-2.snap"],
  ],
])("a restore removes the files of one that was killed %s", async (_, files, renamed) => {
  const folder = folderWith([...files, "lost+found/#12"], renamed);
  await create(folder);
  const left = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
  expect(left.map(({ name }) => name).sort()).toEqual(["#12", "instance.lock", "snapkeep.db"]);
});

it.each<[string, string[], string[]]>([
  ["a key that no restore wrote", ["snapkeep.db.restoring", "secret.key"], []],
  ["an archive that no restore wrote", ["secret.key", "archives/s-1.snap"], ["secret.key"]],
  ["a database, although the journal is still there", ["secret.key", "snapkeep.db"], ["secret.key"]],
])("a restore removes nothing from a folder with %s", async (_, files, renamed) => {
  const folder = folderWith(files, renamed);
  await expect(create(folder)).rejects.toThrow("is not empty");
  expect(files.filter((name) => !existsSync(path.join(folder, name)))).toEqual([]);
});

it("a second restore leaves the files of a running one", async () => {
  const folder = folderWith([]);
  await create(folder, () => expect(create(folder)).rejects.toMatchObject({ code: "conflict" }));
  expect(readFileSync(path.join(folder, "snapkeep.db"), "utf8")).toBe("new");
});
