import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Decrypter, generateX25519Identity, identityToRecipient } from "age-encryption";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { newDataFolder, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { withRecordsFile } from "#testing/test-records.ts";

let consul: SingleServer;
let folder: string;
let dataFolder: string;
let snapkeep: TestRuntime | undefined;
const config = () => ({ kind: "folder", path: path.join(folder, "disk") }) as const;
const listFiles = () => readdirSync(config().path, { recursive: true }).map(String);

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
beforeEach(() => {
  folder = makeTempFolder("snapkeep-choice-");
  dataFolder = newDataFolder();
  mkdirSync(config().path);
});
afterEach(async () => {
  await snapkeep?.remove();
  snapkeep = undefined;
  removeTempFolder(folder);
});
afterAll(() => consul?.stop());

/** @param fields those of the destination in the settings file. null: there is no file. */
async function start(fields: object | null): Promise<TestRuntime> {
  await snapkeep?.stop();
  const file = path.join(folder, "settings.json");
  writeFileSync(file, JSON.stringify({ destinations: [{ name: "disk", config: config(), ...fields }] }));
  const env: Record<string, string> = fields === null ? {} : { SNAPKEEP_SETTINGS: file };
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress, dataFolder, env });
  return snapkeep;
}

async function listQuestions({ runtime, execute }: TestRuntime): Promise<string[]> {
  await runtime.watch();
  return (await execute("alerts.list", {})).alarms
    .filter(({ condition, endedAt }) => condition === "exposure" && endedAt === null)
    .map(({ severity, detail }) => `${severity}: ${detail}`);
}

it("the API enables no destination without a decision", async () => {
  const { execute } = await start(null);
  const refusal = { field: "encryption" };
  await expect(execute("copies.saveDestination", { name: "disk", config: config() })).rejects.toMatchObject(
    refusal,
  );
  const { id } = await execute("copies.saveDestination", { name: "disk", config: config(), enabled: false });
  const { recoveryKey } = await execute("copies.beginKeys", { id });
  await expect(execute("copies.saveDestination", { id, enabled: true })).rejects.toMatchObject(refusal);
  await execute("copies.confirmKeys", { id, recoveryKey });
  await execute("copies.saveDestination", { id, enabled: true });
  await expect(execute("copies.saveDestination", { id, encryption: "none" })).rejects.toMatchObject(refusal);
  expect((await execute("copies.destinations", {})).destinations).toMatchObject([
    { enabled: true, encryptionState: "encrypted" },
  ]);
});

it("a destination in the file is only read until it has a key, which then opens its copies", async () => {
  const earlier = await start(null);
  const old = await earlier.take();
  copyFileSync(earlier.archivePath(old.id), path.join(config().path, "cron.snap"));
  await earlier.execute("snapshots.delete", { id: old.id });
  const waiting = await start({ adopts: true });
  const { id } = await waiting.take();
  const archive = readFileSync(waiting.archivePath(id));
  await waiting.runtime.copy();
  await waiting.runtime.backUp();
  expect(listFiles()).toEqual(["cron.snap"]);
  expect(await waiting.listRows()).toHaveLength(2);
  expect(await listQuestions(waiting)).toEqual([expect.stringMatching(/^warning: .*add "encryption"/)]);

  const identity = await generateX25519Identity();
  const encrypting = await start({ adopts: true, encryption: await identityToRecipient(identity) });
  await encrypting.runtime.copy();
  const copyName = listFiles().find((name) => name.endsWith(`${id}.snap.age`)) ?? "";
  const decrypter = new Decrypter();
  decrypter.addIdentity(identity);
  expect(archive.equals(await decrypter.decrypt(readFileSync(path.join(config().path, copyName))))).toBe(
    true,
  );
  expect(await listQuestions(encrypting)).toEqual([]);

  const { execute } = await start({});
  expect((await execute("copies.destinations", {})).destinations).toMatchObject([{ isSealed: true }]);
});

it("an unencrypted destination of an earlier version keeps copying, and asks once", async () => {
  const earlier = await start(null);
  const { id } = await earlier.execute("copies.saveDestination", {
    name: "disk",
    config: config(),
    encryption: "none",
  });
  await earlier.stop();
  await withRecordsFile(dataFolder, (db) => db.exec('UPDATE "Destination" SET "encryptionChoice" = NULL'));
  const upgraded = await start(null);
  const taken = await upgraded.take();
  await upgraded.runtime.copy();
  expect(listFiles().filter((name) => name.endsWith(`${taken.id}.snap`))).toHaveLength(1);
  expect(await listQuestions(upgraded)).toEqual([expect.stringMatching(/^notice: /)]);
  await upgraded.execute("copies.saveDestination", { id, encryption: "none" });
  expect(await listQuestions(upgraded)).toEqual([]);
});
