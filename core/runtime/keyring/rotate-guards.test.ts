import { mkdirSync, readdirSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import {
  computeMarkFromKey,
  lockInstance,
  readKeyFileMark,
  readKeyMark,
  toKeyFilePath,
  writeKeyMark,
} from "#core/engine/db/index.ts";
import { encryptedColumns } from "#core/kernel/encryption/encrypted-columns.ts";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { refusal } from "#testing/refusal.ts";
import { openTestDatabase } from "#testing/test-records.ts";
import { rotateKeyAndEndSessions } from "./rotate.ts";

const buildKey = (name: string) => name.padEnd(40, "-");
const [oldKey, nextKey] = [buildKey("old"), buildKey("next")];
const fromTo = (from: string, to: string) => ({ SNAPKEEP_SECRET: from, SNAPKEEP_NEW_SECRET: to });

/** A stopped installation on SQLite with a key file and one secret. */
async function install(keyOfSecret = oldKey) {
  const folder = folderWith({ "secret.key": oldKey });
  const db = await openTestDatabase(folder);
  onTestFinished(db.close);
  await writeKeyMark(db, computeMarkFromKey(oldKey));
  const sealedInput = createSecretBox(keyOfSecret).encrypt("{}", encryptedColumns.Approval.sealedInput("a"));
  const request = {
    operation: "clusters.update",
    state: "waiting" as const,
    basis: "",
    expiresAt: new Date(),
    clusterId: "c",
    text: "",
    byName: "ada",
  };
  await db.prisma.approval.create({ data: { ...request, id: "a", at: new Date(), sealedInput } });
  return {
    folder,
    db,
    rotate: (variables: Record<string, string> = {}) =>
      rotateKeyAndEndSessions({
        env: readEnv({ ...variables, SNAPKEEP_DATA: folder }),
        migrationsFolder,
        log: createLogger("silent"),
      }),
    stored: async () => ({
      inFile: readKeyFileMark(toKeyFilePath(folder)),
      inDatabase: await readKeyMark(db),
      secret: (await db.prisma.approval.findFirstOrThrow()).sealedInput,
    }),
  };
}

type Preparation = (installation: Awaited<ReturnType<typeof install>>) => unknown;
const nothing: Preparation = () => undefined;
const lock =
  (name: string): Preparation =>
  ({ folder }) =>
    onTestFinished(lockInstance(path.join(folder, name)));
const blockKeyFile: Preparation = ({ folder }) => mkdirSync(path.join(folder, "secret.key.next"));
const refuseKeyring: Preparation = ({ db }) =>
  db.prisma.$executeRawUnsafe(
    `CREATE TRIGGER "refuse" BEFORE INSERT ON "Setting" WHEN NEW."key" LIKE 'key.ring:%' BEGIN SELECT RAISE(ABORT, 'refused'); END`,
  );
const rotateOnce: Preparation = ({ rotate }) => rotate(fromTo(oldKey, nextKey));

it.each([
  ["the old key", true, oldKey],
  ["a lost key", false, buildKey("lost")],
])("a rotation replaces the key, and overwrites a secret of %s: %s", async (_, isOverwritten, key) => {
  const { rotate, stored } = await install(key);
  const before = await stored();
  await rotate();
  const after = await stored();
  expect(after.inDatabase).not.toBe(before.inDatabase);
  expect(after.inFile).toBe(after.inDatabase);
  expect(after.secret !== before.secret).toBe(isOverwritten);
});

it.each<[string, RegExp, Preparation, Record<string, string>]>([
  ["a server is running", /Snapkeep is running/, lock("instance.lock"), {}],
  ["a backup is running", /A backup is running/, lock("backup.lock"), {}],
  ["the new key can't be saved", /secret\.key\.next/, blockKeyFile, {}],
  ["the keyring can't be saved", /^fault/, refuseKeyring, {}],
  ["the old key is wrong", /another key/, nothing, fromTo(buildKey("wrong"), nextKey)],
  ["only the old key is supplied", /set SNAPKEEP_NEW_SECRET/, nothing, { SNAPKEEP_SECRET: oldKey }],
  ["the new key is the current one", /Use a new key/, nothing, fromTo(oldKey, oldKey)],
  ["the new key is an earlier one", /Use a new key/, rotateOnce, fromTo(nextKey, oldKey)],
  ["it is repeated", /^ok$/, rotateOnce, fromTo(oldKey, nextKey)],
])("a rotation changes nothing if %s", async (_, result, prepare, variables) => {
  const installation = await install();
  await prepare(installation);
  const before = await installation.stored();
  expect(await refusal(installation.rotate(variables))).toMatch(result);
  expect(await installation.stored()).toEqual(before);
});

it("a supplied key is written to no file", async () => {
  const { folder, rotate, stored } = await install();
  await rotate(fromTo(oldKey, nextKey));
  expect(await stored()).toMatchObject({
    inFile: computeMarkFromKey(oldKey),
    inDatabase: computeMarkFromKey(nextKey),
  });
  expect(readdirSync(folder).filter((name) => name.startsWith("secret.key."))).toEqual([]);
});

it("the keyring of a lost key doesn't make a rotation to that key count as done", async () => {
  const { db, rotate } = await install();
  await rotate(fromTo(oldKey, nextKey));
  await writeKeyMark(db, computeMarkFromKey(buildKey("substitute")));
  expect(await refusal(rotate(fromTo(oldKey, nextKey)))).toMatch("another key");
});
