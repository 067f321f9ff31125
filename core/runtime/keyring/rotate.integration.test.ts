import {
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { Decrypter } from "age-encryption";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";
import { parseDestinationKeys } from "#core/backup/destinations/index.ts";
import { lockInstance } from "#core/engine/db/index.ts";
import { encryptedColumns } from "#core/kernel/encryption/encrypted-columns.ts";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { runInProcess } from "#testing/command-in-process.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { noteSecret } from "#testing/evidence.ts";
import { startKillableServer } from "#testing/faults/killable-server.ts";
import { type KeyFixture, openKeyFixture, storedSecret } from "#testing/fixtures/key-fixture.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { askRecords, isOnPostgresql } from "#testing/test-records.ts";
import { openLocalRuntime } from "../commands/local.ts";
import { createStandbySignerLoader } from "../instances/instance-signature.ts";

type Variables = Record<string, string>;
const secret = (name: string): string => noteSecret(`the ${name} key of this installation # 0123456789`);
const first = { SNAPKEEP_SECRET: secret("first") };
const second = { SNAPKEEP_SECRET: secret("second") };
const from = (old: Variables, next: typeof first) => ({ ...old, SNAPKEEP_NEW_SECRET: next.SNAPKEEP_SECRET });
const allColumns = Object.entries(encryptedColumns)
  .flatMap(([table, columns]) => Object.keys(columns).map((column) => `${table}.${column}`))
  .sort();

let consul: SingleServer;
let folder: string;
let fixture: KeyFixture;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
afterAll(() => consul?.stop());
beforeEach(() => {
  folder = makeTempFolder("snapkeep-rotation-");
});
afterEach(() => {
  removeTempFolder(folder);
  removeTempFolder(fixture.dataFolder);
});

async function openFixture(env: Variables = {}): Promise<void> {
  fixture = await openKeyFixture(consul.server.httpAddress, path.join(folder, "disk"), env);
}
const asCommand = (env: Variables = {}) =>
  openLocalRuntime({ env: readEnv(fixture.variables(env)), log: createLogger("silent"), migrationsFolder });
async function chain(env: Variables = {}): Promise<string> {
  const local = await asCommand(env);
  return (await local.execute("audit.verify", {}).finally(local.close)).state;
}
const rotations = async (): Promise<number> =>
  (await askRecords(fixture.dataFolder, `SELECT "entry" FROM "AuditEntry" WHERE "action" = 'key.rotate'`))
    .length;

/** Takes and copies a snapshot. @returns the fingerprint of a secret in it, and the bytes of its copy. */
async function takeAndCopy() {
  const snapkeep = await fixture.start();
  const { id } = await snapkeep.take();
  await snapkeep.runtime.copy();
  const { value } = await snapkeep.execute("contents.value", { id, key: "app/password" });
  await snapkeep.stop();
  const names = readdirSync(path.join(folder, "disk"), { recursive: true, encoding: "utf8" });
  const copy = readFileSync(
    path.join(folder, "disk", names.find((name) => name.endsWith(`${id}.snap.age`)) ?? ""),
  );
  return { value, copy };
}

async function identitiesOfDisk(): Promise<string[]> {
  const { db, box } = await fixture.open();
  const { id, sealedKeys } = await db.prisma.destination
    .findFirstOrThrow({ where: { name: "disk" } })
    .finally(db.close);
  return parseDestinationKeys(
    box.decrypt(sealedKeys ?? "", encryptedColumns.Destination.sealedKeys(id)),
  ).used.map((usedKey) => usedKey.identity);
}

function decrypts(copy: Buffer, identities: string[]): Promise<boolean> {
  const decrypter = new Decrypter();
  for (const identity of identities) decrypter.addIdentity(identity);
  return decrypter.decrypt(copy).then(
    () => true,
    () => false,
  );
}

it("the old key decrypts nothing new, and everything still works with the new one", async () => {
  await openFixture();
  await writeKey(consul.target(), "app/password", "the same in both snapshots");
  const before = await takeAndCopy();
  const [oldKey, oldIdentities] = [fixture.keyInFile(), await identitiesOfDisk()];
  const browser = await fixture.signIn({}, { recoveryCode: fixture.recoveryCodes[0] ?? "" });
  const opened = await fixture.open();
  const inPlanFile = opened.box.encrypt("a record", "recovery:r:record");
  const { sealedToken } = await opened.db.prisma.cluster.findFirstOrThrow({ where: { name: "prod" } });
  await opened.db.close();
  const standby = createStandbySignerLoader(readEnv(fixture.variables({})))();
  const oldSignature = standby?.("text");
  expect(await fixture.opening({}, oldKey)).toEqual(allColumns);

  const { code, out, errors } = await runInProcess(
    fixture.dataFolder,
    ["key", "rotate"],
    fixture.variables({}),
  );
  expect({ code, errors }).toEqual({ code: 0, errors: "" });
  expect(out).toContain("Encrypted 9 secrets again, and ended 1 session.");
  expect(out).toMatch(
    isOnPostgresql
      ? /All dumps of PostgreSQL until 20/
      : /Destination bucket: all backups of the database until 20/,
  );
  for (const text of [
    "prod: its Consul token",
    "bucket: the access key for s3://copies/",
    "disk: its encryption keys",
    "channel ops",
    "recovery codes of ada",
  ])
    expect(out).toContain(text);
  for (const text of [oldKey, fixture.keyInFile(), storedSecret]) expect(out).not.toContain(text);
  expect(readFileSync(/UTC: (\S+)\.$/m.exec(out)?.[1] ?? "", "utf8").trim()).toBe(oldKey);
  if (!isOnPostgresql)
    expect(readFileSync(path.join(fixture.dataFolder, "snapkeep.db")).includes(sealedToken ?? "")).toBe(
      false,
    );

  expect(await fixture.opening({}, oldKey)).toEqual([]);
  expect(await fixture.opening({})).toEqual(allColumns);
  await expect(fixture.start({ SNAPKEEP_SECRET: oldKey })).rejects.toThrow("was encrypted with another key");
  const { db, box, access } = await fixture.open();
  expect(await access.authenticate(browser)).toBeNull();
  expect(box.decrypt(inPlanFile, "recovery:r:record")).toBe("a record");
  await db.close();
  await fixture.signIn({}, { code: fixture.nextCode() });
  await fixture.signIn({}, { recoveryCode: fixture.recoveryCodes[1] ?? "" });
  await expect.poll(() => standby?.("text")).toBe(box.sign("instance", "text"));
  expect(standby?.("text")).not.toBe(oldSignature);

  const after = await takeAndCopy();
  expect(after.value).toMatchObject({ state: "closed" });
  expect(after.value).toEqual(before.value);
  expect(await decrypts(after.copy, oldIdentities)).toBe(false);
  expect(await decrypts(after.copy, [fixture.recoveryKey])).toBe(true);
  expect(await decrypts(before.copy, await identitiesOfDisk())).toBe(true);
  expect(await chain()).toBe("intact");
});

it("with SNAPKEEP_SECRET, the key is supplied, can't be an earlier one, and a repeated command changes nothing", async () => {
  const file = path.join(folder, "settings.json");
  writeFileSync(file, JSON.stringify({ schedules: [{ cluster: "prod", cron: "0 3 1 1 *" }] }));
  async function appliedSettings(env: Variables): Promise<number> {
    const snapkeep = await fixture.start({ ...env, SNAPKEEP_SETTINGS: file });
    return (await snapkeep.auditRows().finally(snapkeep.stop)).filter(
      (row) => row.actorName === "settings file",
    ).length;
  }
  await openFixture(first);
  expect(await appliedSettings(first)).toBe(1);
  await expect(fixture.rotate(first)).rejects.toThrow("set SNAPKEEP_NEW_SECRET to the new one");
  await expect(fixture.rotate(from(first, first))).rejects.toThrow("the current key or an earlier one");
  await expect(fixture.rotate(from({ SNAPKEEP_SECRET: secret("wrong") }, second))).rejects.toThrow(
    "another key",
  );
  expect(await rotations()).toBe(0);

  expect(await fixture.rotate(from(first, second))).toMatchObject({ counts: { secrets: 9 }, keyFile: null });
  expect(await fixture.rotate(from(first, second))).toMatchObject({
    counts: null,
    oldKeys: [{ file: null }],
  });
  await expect(fixture.rotate(from(second, first))).rejects.toThrow("the current key or an earlier one");
  const third = { SNAPKEEP_SECRET: secret("third") };
  await fixture.rotate(from(second, third));
  expect(await rotations()).toBe(2);
  expect(readdirSync(fixture.dataFolder).filter((name) => name.startsWith("secret.key"))).toEqual([]);
  await expect(fixture.start(second)).rejects.toThrow("After snapkeep key rotate, use the new key");
  // Applying an unchanged entry again would restart the period of its schedule.
  expect(await appliedSettings(third)).toBe(1);
  expect(await fixture.opening(third)).toEqual(allColumns);
  expect(await chain(third)).toBe("intact");
});

const commits = { KILL_STATEMENTS: "COMMIT|VACUUM|FROM \\S*ApiToken" };
const writes = { KILL_STATEMENTS: 'UPDATE "Channel"|DELETE FROM \\S*Setting' };

// Each kill starts a process, so each kind of step has a test of its own. Both kinds of key have the same transaction.
it.each([
  ["secret.key", "change of a key file", {}, { KILL_FILES: "secret\\.key" }, /^old old new/],
  ["secret.key", "write of the transaction", {}, writes, /^old old$/],
  ["secret.key", "commit", {}, commits, /^(old )+new/],
  ["SNAPKEEP_SECRET", "commit", first, { ...commits, ...from(first, second) }, /^(old )+new/],
])(
  "with %s, a kill before any %s leaves all of the old key or all of the new one",
  async (_key, _steps, env, rotating, expectedOutcomes) => {
    await openFixture(env);
    const killer = { NODE_OPTIONS: `--import=${path.resolve("testing/faults/kill-at-step.ts")}` };
    const outcomes: string[] = [];
    for (let step = 1; ; step += 1) {
      const before = await rotations();
      const { code, errors } = await fixture.command(["key", "rotate"], {
        ...rotating,
        ...killer,
        KILL_AT_STEP: `${step}`,
      });
      if (code === 0) break;
      expect({ code, errors }).toEqual({ code: null, errors: expect.stringContaining("killed before") });
      // As it does after some seconds.
      await askRecords(fixture.dataFolder, `UPDATE "Lease" SET "holder" = '' WHERE "name" = 'beat'`);
      outcomes.push((await rotations()) > before ? "new" : "old");
      const now = env === first && (await rotations()) > 0 ? second : env;
      expect(await fixture.opening(now), errors).toEqual(allColumns);
      expect(await chain(now), errors).toBe("intact");
      const { db, access } = await fixture.open(now);
      const { id } = await db.prisma.user.findFirstOrThrow();
      expect(await access.own.secondFactor.countRecoveryCodes(id).finally(db.close), errors).toBe(10);
    }
    expect(outcomes.join(" ")).toMatch(expectedOutcomes);
    await (await fixture.start(env === first ? second : {})).stop();
  },
);

it("a running server prevents a rotation, and a command that has the old key can't write after one", async () => {
  await openFixture();
  const env: Variables = isOnPostgresql ? { WITH_LEASE: "true" } : {};
  const options = { consulAddress: consul.server.httpAddress, dataFolder: fixture.dataFolder, env };
  await askRecords(fixture.dataFolder, `DELETE FROM "TwoFactor"`);
  await askRecords(fixture.dataFolder, `DELETE FROM "Account"`);
  await askRecords(fixture.dataFolder, `DELETE FROM "User"`);
  const server = await startKillableServer(options);
  const late = await asCommand();
  await late.writeBackupAuditEntry("before");
  await expect(fixture.rotate()).rejects.toThrow(/Snapkeep is running .* The key wasn't changed/);
  await server.kill();
  if (!isOnPostgresql) {
    const unlock = lockInstance(path.join(fixture.dataFolder, "backup.lock"));
    await expect(fixture.rotate().finally(unlock)).rejects.toThrow("A backup is running");
  }

  // On PostgreSQL, this waits for the lease of the killed server.
  expect((await fixture.rotate()).backupFileTimes).toHaveLength(1);
  await expect(late.writeBackupAuditEntry("after").finally(late.close)).rejects.toThrow(
    "The instance key was replaced",
  );
  const next = await fixture.start();
  expect((await next.execute("audit.verify", {}).finally(next.stop)).state).toBe("intact");
});

it("SNAPKEEP_KEY_LOST works after a rotation, keeps the keyring in case the key is found, and allows another rotation", async () => {
  await openFixture();
  const file = path.join(fixture.dataFolder, "secret.key");
  const elsewhere = path.join(folder, "instance.key");
  renameSync(file, elsewhere);
  symlinkSync(elsewhere, file);
  await fixture.rotate();
  expect(lstatSync(file).isSymbolicLink()).toBe(true);
  const rotated = { SNAPKEEP_SECRET: readFileSync(elsewhere, "utf8").trim() };
  renameSync(file, `${elsewhere}.link`);

  await expect(fixture.start()).rejects.toThrow("SNAPKEEP_KEY_LOST=true");
  expect(existsSync(file)).toBe(false);
  await (await fixture.start({ SNAPKEEP_KEY_LOST: "true" })).stop();
  expect(await fixture.opening({})).toEqual([]);
  expect((await fixture.rotate()).counts).toMatchObject({ secrets: 0, lost: 9 });
  expect(await chain()).toBe("broken");

  await (await fixture.start({ ...rotated, SNAPKEEP_KEY_LOST: "true" })).stop();
  expect(await fixture.opening(rotated)).toEqual(allColumns);
});
