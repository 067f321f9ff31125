import { existsSync } from "node:fs";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import {
  computeMarkFromKey,
  type Database,
  readKeyMark,
  toKeyFilePath,
  writeKeyMark,
} from "#core/engine/db/index.ts";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { refusal } from "#testing/refusal.ts";
import { openTestDatabase } from "#testing/test-records.ts";
import { assertKeyringIsCurrent, createKeyring, readKeyring, replaceKeyring } from "./keyring.ts";
import { assertKeyMatchesMark, keyOfCommand, loadServerKeyring } from "./master-key.ts";

const buildKey = (name: string) => name.padEnd(40, "-");
const [ownKey, otherKey] = [buildKey("own"), buildKey("other")];

let db: Database;
beforeAll(async () => {
  db = await openTestDatabase(makeTempFolder("snapkeep-keys-"));
});
afterAll(() => db.close());
beforeEach(async () => {
  await db.prisma.setting.deleteMany();
  await writeKeyMark(db, computeMarkFromKey(ownKey));
});

function installationWith(files: Record<string, string>, variables: Record<string, string> = {}) {
  return { db, dataFolder: folderWith(files), env: readEnv(variables), log: createLogger("silent") };
}

const rotate = async (from: string, instanceKey: string) =>
  replaceKeyring(db, await readKeyring(db, from), {
    instanceKey,
    secret: `of ${instanceKey}`,
    at: "",
    lastEntry: 0,
  });

it.each<[string, RegExp, Record<string, string>]>([
  ["its own key", /^ok$/, { "secret.key": ownKey }],
  ["its own key from a killed rotation", /^ok$/, { "secret.key": otherKey, "secret.key.next": ownKey }],
  ["another key", /another key/, { "secret.key": otherKey }],
  ["a short key", /must have at least/, { "secret.key": "short" }],
  ["no key", /another key/, {}],
])("with %s, the server, a command and an upgrade of a database say %s", async (_, result, files) => {
  const installation = installationWith(files);
  const upgrade = async () => assertKeyMatchesMark(installation, computeMarkFromKey(ownKey));
  expect(await refusal(loadServerKeyring(installation))).toMatch(result);
  expect(await refusal(keyOfCommand(installation))).toMatch(result);
  expect(await refusal(upgrade())).toMatch(result);
  expect(await readKeyMark(db)).toBe(computeMarkFromKey(ownKey));
  expect(existsSync(toKeyFilePath(installation.dataFolder))).toBe("secret.key" in files);
});

it("only the server replaces a key that is declared lost", async () => {
  const installation = installationWith({ "secret.key": otherKey }, { SNAPKEEP_KEY_LOST: "true" });
  expect(await refusal(keyOfCommand(installation))).toMatch("another key");
  await loadServerKeyring(installation);
  expect(await readKeyMark(db)).toBe(computeMarkFromKey(otherKey));
});

it.each([
  ["new", /^ok$/, otherKey],
  ["old", /was replaced/, ownKey],
])("after a rotation, a process with the %s key gets %s", async (_, result, key) => {
  await rotate(ownKey, otherKey);
  expect(await refusal(assertKeyringIsCurrent(db, createKeyring(key)))).toMatch(result);
});

it.each<[string, RegExp, () => Promise<unknown>]>([
  ["nothing else", /^ok$/, async () => undefined],
  ["the rotation of a key that replaced it as lost", /^ok$/, () => rotate(otherKey, buildKey("fourth"))],
  [
    "a change of its row",
    /Restore the database/,
    () => db.prisma.setting.updateMany({ data: { value: "changed" } }),
  ],
])("after two rotations and %s, a keyring opens the first secret: %s", async (_, result, change) => {
  const encrypted = createKeyring(ownKey).encrypt("a secret", "test");
  await rotate(ownKey, buildKey("second"));
  await rotate(buildKey("second"), buildKey("third"));
  await change();
  const opening = readKeyring(db, buildKey("third")).then((keyring) => keyring.decrypt(encrypted, "test"));
  expect(await refusal(opening)).toMatch(result);
});
