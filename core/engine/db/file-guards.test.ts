import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import {
  finishRotationAndMatchKeyFile,
  listOldKeyFiles,
  resolveOldKeyFile,
  toKeyFilePath,
  writeOldAndNextKeyFiles,
} from "./key-file.ts";
import { computeMarkFromKey } from "./key-mark.ts";
import { applyMigrations } from "./migrations.ts";

const keyOf = (name: string) => name.padEnd(40, "-");

it.each([
  ["next", "next"],
  ["old", "old"],
  ["other", "old"],
])(
  "if a rotation was killed and the database has the %s key, the file has the %s one",
  (inDatabase, inFile) => {
    const folder = folderWith({ "secret.key": keyOf("old") });
    writeOldAndNextKeyFiles(folder, { old: keyOf("old"), next: keyOf("next") });
    expect(finishRotationAndMatchKeyFile(folder, computeMarkFromKey(keyOf(inDatabase)))).toBe(
      inDatabase === inFile,
    );
    expect(readFileSync(toKeyFilePath(folder), "utf8").trim()).toBe(keyOf(inFile));
    expect(listOldKeyFiles(folder)).toEqual([resolveOldKeyFile(folder, computeMarkFromKey(keyOf("old")))]);
  },
);

/** A database that lacks one migration. */
function beforeUpgrade(files: Record<string, string>) {
  const folder = folderWith({ "20260101000000_first/migration.sql": "CREATE TABLE a (b)", ...files });
  const file = path.join(folder, "snapkeep.db");
  applyMigrations(file, folderWith({}));
  return { folder, file };
}

it.each([
  ["deletes", "snapkeep.db.before-1.partial"],
  ["keeps", "snapkeep.db.before-1"],
  ["keeps", "backup.tar.partial"],
])("an upgrade %s %s", (verb, name) => {
  const { folder, file } = beforeUpgrade({ [name]: "" });
  applyMigrations(file, folder);
  expect(existsSync(path.join(folder, name))).toBe(verb === "keeps");
});

it("an upgrade with the wrong key applies no migration", () => {
  const { folder, file } = beforeUpgrade({});
  const rejectKey = () => {
    throw new Error("wrong key");
  };
  expect(() => applyMigrations(file, folder, rejectKey)).toThrow("wrong key");
  expect(applyMigrations(file, folder).applied).toHaveLength(1);
});
