import {
  chownSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import type { SaveDestinationInput } from "#core/backup/destinations/contract.ts";
import { runInProcess } from "#testing/command-in-process.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { noteSecret } from "#testing/evidence.ts";
import { startKillableServer } from "#testing/faults/killable-server.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRecordsCommand } from "#testing/records-command.ts";
import { newDataFolder, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { startAzureServer } from "#testing/servers/azure-server.ts";
import { openTestDatabase } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

const secret = { SNAPKEEP_SECRET: noteSecret("a-secret-that-lies-elsewhere-0123456789") };
const fixture = makeTempFolder("snapkeep-host-loss-");
let consul: SingleServer;
let s3: S3Server;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  s3 = await startS3Server();
});
afterAll(async () => {
  s3?.stop();
  await consul?.stop();
  removeTempFolder(fixture);
});

let passedMs = 0;
const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };
const start = (dataFolder: string, env: Record<string, string> = {}) =>
  startRuntime({ consulAddress: consul.server.httpAddress, clock, dataFolder, env });

/** The destination: a folder of this host, or a bucket or container with the variables for its programs. */
type TestDestination = {
  config: SaveDestinationInput["config"];
  address: string;
  env: Record<string, string>;
};
const destinations = {
  async folder(name: string): Promise<TestDestination> {
    const disk = path.join(fixture, `${name}-disk`);
    mkdirSync(disk);
    return { config: { kind: "folder", path: disk }, address: disk, env: {} };
  },
  async bucket(name: string, lockDays = 0): Promise<TestDestination> {
    await s3.createBucket(name, { isLocked: lockDays > 0, lockDays });
    const { endpoint, accessKeyId, secretAccessKey } = s3;
    return {
      config: { kind: "s3", bucket: name, endpoint, accessKeyId, secretAccessKey },
      address: `s3://${name}/snapkeep/`,
      env: {
        AWS_ENDPOINT_URL: endpoint,
        AWS_ACCESS_KEY_ID: accessKeyId,
        AWS_SECRET_ACCESS_KEY: secretAccessKey,
      },
    };
  },
  async container(name: string): Promise<TestDestination> {
    const { endpoint, accountKey, createContainer, stop } = await startAzureServer();
    onTestFinished(stop);
    await createContainer(name);
    return {
      config: { kind: "azure", account: endpoint, container: name, key: accountKey },
      address: `azure://${path.basename(endpoint)}/${name}/snapkeep/`,
      env: { AZURE_STORAGE_CONNECTION_STRING: `BlobEndpoint=${endpoint};AccountKey=${accountKey}` },
    };
  },
};

/** Writes a value, takes and copies a snapshot, and backs up the database, ten minutes after the last time. */
async function liveOn(snapkeep: TestRuntime, value: string): Promise<string> {
  await writeKey(consul.target(), "k", value);
  passedMs += 60_000;
  const { id } = await snapkeep.take();
  await snapkeep.runtime.copy();
  passedMs += 11 * 60_000;
  await snapkeep.runtime.backUp();
  return id;
}

async function encrypt(snapkeep: TestRuntime, id: string, file: string): Promise<void> {
  const { recoveryKey } = await snapkeep.execute("copies.beginKeys", { id });
  await snapkeep.execute("copies.confirmKeys", { id, recoveryKey });
  writeFileSync(file, `# recovery kit\r\n${recoveryKey.toLowerCase()}\r\n`);
}

/** For a cloud, the command has a process of its own, so that it doesn't see the developer's variables. */
async function restore(dataFolder: string, { config, address, env }: TestDestination, more: string[] = []) {
  const args = ["backup", "--restore", address, ...more];
  if (config?.kind === "folder") return runInProcess(dataFolder, args);
  return (await startRecordsCommand(dataFolder, args, env)).ended;
}

const stateOf = async (snapkeep: TestRuntime) =>
  (await snapkeep.execute("copies.destinations", {})).destinations[0]?.backup;

const cases = [
  { kind: "folder", isEncrypted: true, hasSecret: false, needs: "kit" },
  { kind: "folder", isEncrypted: false, hasSecret: true, needs: "secret" },
  { kind: "bucket", isEncrypted: true, hasSecret: true, needs: "kit and secret" },
  { kind: "bucket", isEncrypted: false, hasSecret: false, needs: "key" },
  { kind: "container", isEncrypted: true, hasSecret: false, needs: "kit" },
] as const;

describe("the host is lost, and all that is left is a destination", () => {
  it.each(cases)("a $kind that needs the $needs", async ({ kind, isEncrypted, hasSecret, needs }) => {
    const name = `loss-${kind}-${needs.replaceAll(" ", "-")}`;
    const destination = await destinations[kind](name);
    const env = hasSecret ? secret : {};
    const lost = newDataFolder();
    const snapkeep = await start(lost, env);
    const { id } = await snapkeep.execute("copies.saveDestination", {
      encryption: "none",
      name,
      config: destination.config,
    });
    const kit = path.join(fixture, `${name}-kit`);
    if (isEncrypted) await encrypt(snapkeep, id, kit);
    const ids = [await liveOn(snapkeep, "1")];
    const earlierBackupAt = (await stateOf(snapkeep))?.lastAt;
    ids.push(await liveOn(snapkeep, "2"));
    expect(await stateOf(snapkeep)).toEqual({ lastAt: expect.any(String), fault: null, needs });
    await snapkeep.execute("snapshots.note", { id: ids[0] ?? "", note: "after the last backup" });
    const key = hasSecret ? null : readFileSync(path.join(lost, "secret.key"));
    await snapkeep.remove();

    const dataFolder = path.join(fixture, `${name}-new`, "data");
    if (isEncrypted)
      expect((await restore(dataFolder, destination)).errors).toContain(
        "are encrypted. Put the key of the recovery kit",
      );
    const done = await restore(dataFolder, destination, isEncrypted ? ["--recovery-key", kit] : []);
    expect(done).toMatchObject({ code: 0, errors: "" });
    expect(done.out).toMatch(
      /restored the database as of \d{4}-\d\d-\d\d \d\d:\d\d UTC\. Changes made later are lost\./,
    );
    expect(done.out.includes("Set SNAPKEEP_SECRET")).toBe(needs === "key" || hasSecret);

    if (needs === "key") {
      await expect(start(dataFolder)).rejects.toThrow("was encrypted with another key");
      writeFileSync(path.join(dataFolder, "secret.key"), key ?? "", { mode: 0o600 });
    }
    const after = await start(dataFolder, env);
    expect(Date.parse((await stateOf(after))?.lastAt ?? "")).toBeGreaterThan(
      Date.parse(earlierBackupAt ?? ""),
    );
    const rows = await after.listRows();
    expect(rows.map((row) => [row.id, row.state, row.note])).toEqual([
      [ids[1], "verified", ""],
      [ids[0], "verified", ""],
    ]);
    const found = await after.execute("contents.search", { id: ids[0] ?? "", pattern: "k" });
    expect(found.rows).toHaveLength(1);
    const entry = (await after.auditRows()).find(({ action }) => action === "records.restore");
    expect(entry).toMatchObject({ outcome: "ok", target: expect.stringContaining(name) });
    await writeKey(consul.target(), "k", "3");
    expect(await after.take()).toMatchObject({ state: "verified" });
    expect(await after.execute("audit.verify", {})).toMatchObject({ state: "intact" });
    await after.remove();
  });
});

it.each(["untouched", "emptied"])(
  "a locked bucket that is %s gives back the database and the copies made after it",
  async (state) => {
    const destination = await destinations.bucket(state, 7);
    const snapkeep = await start(newDataFolder());
    const { id } = await snapkeep.execute("copies.saveDestination", {
      encryption: "none",
      name: state,
      config: destination.config,
    });
    const kit = path.join(fixture, `${state}-kit`);
    await encrypt(snapkeep, id, kit);
    const ids = [await liveOn(snapkeep, "1"), await liveOn(snapkeep, "2")];
    passedMs += 60_000;
    await snapkeep.take();
    await snapkeep.runtime.copy();
    await snapkeep.remove();
    if (state === "emptied") await s3.hide(state);

    const dataFolder = path.join(fixture, `${state}-new`, "data");
    const done = await restore(dataFolder, destination, ["--recovery-key", kit]);
    expect(done).toMatchObject({ code: 0, errors: "" });
    expect(/had been deleted.*hidden versions of 1 snapshot/s.test(done.out)).toBe(state === "emptied");
    // The copier runs in the background, so only this makes sure that the backup is older than the copy.
    const database = await openTestDatabase(dataFolder);
    await database.prisma.copy.deleteMany({ where: { snapshotId: ids[1] ?? "" } });
    await database.close();

    const after = await start(dataFolder);
    for (const id of ids)
      expect(await after.snapshotRow(id)).toMatchObject({ state: "verified", awayAt: expect.any(String) });
    await after.runtime.copy();
    await s3.expireHidden(state);
    for (const id of ids) await after.execute("snapshots.fetch", { id });
    await expect.poll(() => ids.filter((id) => existsSync(after.archivePath(id)))).toEqual(ids);
    expect((await after.auditRows()).filter(({ action }) => action === "snapshot.check")).toEqual([]);
    await after.remove();
  },
);

// Only root can run a program as another user.
it.runIf(process.getuid?.() === 0)(
  "after a kill, another user restores the database from a bucket",
  async () => {
    const user = 12_345;
    const startedBy = ["setpriv", `--reuid=${user}`, `--regid=${user}`, "--clear-groups"];
    const { config, address, env } = await destinations.bucket("killed");
    const options = { consulAddress: consul.server.httpAddress, env: secret };
    const lost = await startKillableServer(options);
    await lost.execute("copies.saveDestination", { encryption: "none", name: "bucket", config });
    const { id } = await lost.take();
    await waitFor(
      "the snapshot and a backup in the bucket",
      async () => {
        const [found] = (await lost.execute("copies.destinations", {})).destinations;
        return found?.counts.good === 1 && found.backup?.lastAt != null ? true : null;
      },
      { timeoutMs: 90_000 },
    );
    await waitFor("a backup that has the copy", async () => {
      const names = await s3.versions("killed");
      return names.some((name) => name.endsWith("000000.tar.gz")) ? true : null;
    });
    await lost.kill();
    lost.removeData();

    const folder = makeTempFolder("snapkeep-other-user-");
    chownSync(folder, user, user);
    const dataFolder = path.join(folder, "data");
    const command = ["backup", "--restore", address];
    const { ended } = await startRecordsCommand(
      dataFolder,
      command,
      { ...env, ...secret, HOME: folder },
      startedBy,
    );
    expect(await ended).toMatchObject({ code: 0, errors: "" });
    const after = await startKillableServer({ ...options, dataFolder, startedBy });
    // If the backup is older than the copy, the first listing finds that.
    await expect.poll(() => after.snapshotRow(id)).toMatchObject({ id, state: "verified" });
    expect(await after.take()).toMatchObject({ state: "verified" });
    expect(await after.execute("audit.verify", {})).toMatchObject({ state: "intact" });
    await after.stop();
    removeTempFolder(folder);
  },
);

describe("backups in a destination", () => {
  let snapkeep: TestRuntime;
  let destination: TestDestination;
  const parts = () =>
    readdirSync(destination.address, { recursive: true, encoding: "utf8" })
      .filter((name) => name.endsWith(".tar.gz"))
      .sort();

  beforeAll(async () => {
    destination = await destinations.folder("parts");
    snapkeep = await start(newDataFolder(), secret);
    await snapkeep.execute("copies.saveDestination", {
      encryption: "none",
      name: "parts",
      config: destination.config,
    });
    for (const value of ["1", "2", "3"]) await liveOn(snapkeep, value);
  });
  afterAll(() => snapkeep?.remove());

  it("consist of a full database and then its changes, at most every ten minutes", async () => {
    const before = parts();
    expect(before.map((name) => path.basename(name))).toEqual([
      "000000.tar.gz",
      "000001.tar.gz",
      "000002.tar.gz",
    ]);
    await snapkeep.execute("snapshots.list", {});
    await snapkeep.runtime.backUp();
    expect(parts()).toEqual(before);
  });

  it("are restored up to the first damaged part, which is named", async () => {
    const copy = { ...destination, address: path.join(fixture, "parts-damaged") };
    cpSync(destination.address, copy.address, { recursive: true });
    const last = path.join(copy.address, parts().at(-1) ?? "");
    truncateSync(last, 200);
    const dataFolder = path.join(fixture, "parts-damaged-data");
    const done = await restore(dataFolder, copy);
    expect(done.code).toBe(0);
    expect(done.out).toMatch(/Changes after .* couldn't be read/);
    expect(done.out).toContain("1 snapshot in this destination is newer");
    const after = await start(dataFolder, secret);
    expect(await after.listRows()).toHaveLength(2);
    await after.remove();
  });

  it("explain the anchors of entries that were lost", async () => {
    const anchors = path.join(fixture, "parts-anchors.jsonl");
    const lived = await start(newDataFolder(), {
      ...secret,
      SNAPKEEP_AUDIT_ANCHOR_FILE: anchors,
    });
    const own = await destinations.folder("anchored");
    await lived.execute("copies.saveDestination", {
      encryption: "none",
      name: "anchored",
      config: own.config,
    });
    const id = await liveOn(lived, "1");
    await lived.execute("snapshots.note", { id, note: "lost" });
    await lived.stop();
    const dataFolder = path.join(fixture, "parts-anchored-data");
    expect((await restore(dataFolder, own)).code).toBe(0);
    const after = await start(dataFolder, { ...secret, SNAPKEEP_AUDIT_ANCHOR_FILE: anchors });
    const { state, broken } = await after.execute("audit.verify", {});
    expect(state).toBe("broken");
    expect(broken).toMatchObject({
      kind: "anchor",
      words: expect.stringMatching(/Entry \d+ says why: the database was restored/),
    });
    await after.remove();
    await lived.remove();
  });

  it("raise an alert when they are old, also if none has failed", async () => {
    const copy = await destinations.folder("old");
    const lost = await start(newDataFolder(), secret);
    await lost.execute("copies.saveDestination", { encryption: "none", name: "old", config: copy.config });
    await liveOn(lost, "1");
    await liveOn(lost, "2");
    await lost.remove();
    const dataFolder = path.join(fixture, "old-data");
    expect((await restore(dataFolder, copy)).code).toBe(0);
    passedMs += 2 * 3_600_000;
    const after = await start(dataFolder, secret);
    const isRaised = async () => {
      await after.runtime.watch();
      const { alarms: alerts } = await after.execute("alerts.list", {});
      return alerts.some(({ title, endedAt }) => endedAt === null && title.includes("backed up to old"));
    };
    const pass = async (minutes: number) => {
      passedMs += minutes * 60_000;
      await after.runtime.copy();
      await after.runtime.backUp();
    };
    // After a pause, Snapkeep first tries a backup.
    expect(await isRaised()).toBe(false);
    await pass(1);
    expect(await isRaised()).toBe(true);
    await pass(16);
    expect(await isRaised()).toBe(false);
    await after.remove();
  });

  it("leave no files if no backup is complete, or there is none", async () => {
    const copy = { ...destination, address: path.join(fixture, "parts-none") };
    cpSync(destination.address, copy.address, { recursive: true });
    truncateSync(path.join(copy.address, parts()[0] ?? ""), 200);
    const dataFolder = path.join(fixture, "parts-none-data");
    expect((await restore(dataFolder, copy)).errors).toMatch(/is complete\. The .+ UTC backup /);
    expect(readdirSync(dataFolder)).toEqual(["instance.lock"]);
    const empty = { ...destination, address: path.join(fixture, "parts-empty") };
    mkdirSync(empty.address);
    expect((await restore(dataFolder, empty)).errors).toContain("has no backup of Snapkeep's database");
  });

  it("start a new series if the first part was deleted", async () => {
    rmSync(path.join(destination.address, parts()[0] ?? ""));
    passedMs += 11 * 60_000;
    await snapkeep.runtime.backUp();
    const dataFolder = path.join(fixture, "parts-again-data");
    expect((await restore(dataFolder, destination)).out).toContain("restored the database");
  });

  it("never fill a mount point whose disk isn't mounted", async () => {
    const aside = `${destination.address}-aside`;
    cpSync(destination.address, aside, { recursive: true });
    rmSync(destination.address, { recursive: true });
    mkdirSync(destination.address);
    passedMs += 11 * 60_000;
    await snapkeep.runtime.backUp();
    expect(readdirSync(destination.address)).toEqual([]);
    rmSync(destination.address, { recursive: true });
    cpSync(aside, destination.address, { recursive: true });
    rmSync(aside, { recursive: true });
    await snapkeep.runtime.copy();
  });

  it("don't count if the disk is unmounted while they are written, and begin again", async () => {
    const { destinations } = await snapkeep.execute("copies.destinations", {});
    const packed = path.join(snapkeep.dataFolder, "backups", `${destinations[0]?.id}.tar.gz`);
    const aside = `${destination.address}-aside`;
    await liveOn(snapkeep, "4");
    const before = await stateOf(snapkeep);
    await snapkeep.take();
    passedMs += 11 * 60_000;
    const round = snapkeep.runtime.backUp();
    while (!existsSync(packed)) await nextTurn();
    renameSync(destination.address, aside);
    mkdirSync(destination.address);
    await round;
    expect(await stateOf(snapkeep)).toEqual(before);
    rmSync(destination.address, { recursive: true });
    renameSync(aside, destination.address);
    await liveOn(snapkeep, "5");
    expect(path.basename(parts().at(-1) ?? "")).toBe("000000.tar.gz");
  });

  it("an error of a destination is reported, and the backup is repeated", async () => {
    const blocked = path.join(destination.address, "snapkeep-database");
    const aside = `${blocked}-aside`;
    cpSync(blocked, aside, { recursive: true });
    rmSync(blocked, { recursive: true });
    writeFileSync(blocked, "in the way");
    passedMs += 11 * 60_000;
    await snapkeep.runtime.backUp();
    expect(await stateOf(snapkeep)).toMatchObject({ fault: expect.stringContaining(destination.address) });
    passedMs += 61 * 60_000;
    await snapkeep.runtime.watch();
    const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
    expect(alerts.map(({ title }) => title)).toContainEqual(
      expect.stringContaining("could not be backed up to parts"),
    );
    rmSync(blocked);
    cpSync(aside, blocked, { recursive: true });
    rmSync(aside, { recursive: true });
    await snapkeep.runtime.backUp();
    expect(await stateOf(snapkeep)).toMatchObject({ fault: null });
  });
});
