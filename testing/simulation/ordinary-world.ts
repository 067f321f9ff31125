import { createHash } from "node:crypto";
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Decrypter } from "age-encryption";
import { restoreFromDestination } from "#core/backup/self/from-destination.ts";
import { readEnv } from "#core/kernel/env.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { type ConsulCluster, type SingleServer, startConsulCluster } from "../consul-cluster.ts";
import { callConsul, fetchArchive, writeKey } from "../consul-http.ts";
import { joinWan } from "../consul-wan.ts";
import { datedArchive } from "../data/dated-archive.ts";
import { createHold } from "../faults/hold.ts";
import { startKillableServer } from "../faults/killable-server.ts";
import { copyDataFolder, rebootHost } from "../fixtures/copy-fixture.ts";
import { writeKeys } from "../fixtures/partial-restore-fixture.ts";
import { makeTempFolder, removeTempFolder } from "../leftovers.ts";
import { newDataFolder, startRuntime, type TestRuntime } from "../runtime.ts";
import { copyTestDatabase } from "../test-records.ts";

export const disks = ["first", "second"] as const;
export type Disk = (typeof disks)[number];

const sha256Of = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");
/** The prefix of another program's archives. */
export const theirs = "cron-";
/** The prefix of archives that it copied from Snapkeep's folder. */
export const copied = "cron-copied-";

/** Snapkeep's archives below a folder by checksum, as far as these keys can decrypt them. */
export async function archivesIn(folder: string, keys: readonly string[] = []): Promise<Set<string>> {
  const files = existsSync(folder) ? readdirSync(folder, { recursive: true, withFileTypes: true }) : [];
  const found = new Set<string>();
  for (const { name, parentPath } of files.filter((file) => file.isFile())) {
    if (name.startsWith(theirs) || !/\.snap(\.age)?$/.test(name)) continue;
    const bytes = readFileSync(path.join(parentPath, name));
    const sha256 = name.endsWith(".age") ? await decryptedSha256(bytes, keys) : sha256Of(bytes);
    if (sha256 !== null) found.add(sha256);
  }
  return found;
}

/** Each check reads all files, and few have changed since the last one. */
const decrypted = new Map<string, string | null>();

async function decryptedSha256(bytes: Buffer, keys: readonly string[]): Promise<string | null> {
  const asked = [sha256Of(bytes), ...keys].join(" ");
  if (!decrypted.has(asked)) {
    const decrypter = new Decrypter();
    for (const key of keys) decrypter.addIdentity(key);
    decrypted.set(asked, await decrypter.decrypt(bytes).then(sha256Of, () => null));
  }
  return decrypted.get(asked) ?? null;
}

/** A Snapkeep with unmountable disks, an older database that can be restored, and a controllable clock. */
export async function startOrdinaryWorld(consul: SingleServer) {
  const fixture = makeTempFolder("snapkeep-world-");
  const dataFolder = newDataFolder();
  let wallMs = Date.now();
  let passedMs = 0;
  let second: ConsulCluster | null = null;
  const clock = { nowMs: () => wallMs, monotonicMs: () => performance.now() + passedMs };
  let env: Record<string, string> = { SNAPKEEP_SECRET: "first-secret-of-this-world-0123456789" };
  const hold = createHold();
  const options = () => ({ consulAddress: "", dataFolder, env, aroundStore: hold.around });
  let snapkeep: TestRuntime = await startRuntime({ ...options(), clock });
  const mountPoint = (disk: Disk): string => path.join(fixture, disk);
  const aside = (disk: Disk): string => path.join(fixture, `${disk}.aside`);
  const oldDatabase = path.join(fixture, "old-database");
  for (const disk of disks) mkdirSync(mountPoint(disk));
  let oldEnv = env;
  /** The recovery kits of each destination, latest last. */
  let kits: Record<string, string[]> = {};
  let oldKits = kits;
  /** All kits ever created, because administrators keep them. */
  const printed: string[] = [];
  let written = 0;

  const world = {
    consulAddress: consul.server.httpAddress,
    dataFolder,
    get snapkeep() {
      return snapkeep;
    },
    mountPoint,
    get passedHours() {
      return passedMs / hourMs;
    },
    kitsOf: (destinationId: string): readonly string[] => kits[destinationId] ?? [],
    printed,
    /** Copies are encrypted there from now on. */
    async encrypt(id: string): Promise<void> {
      const { recoveryKey } = await snapkeep.execute("copies.beginKeys", { id });
      await snapkeep.execute("copies.confirmKeys", { id, recoveryKey });
      kits[id] = [...(kits[id] ?? []), recoveryKey];
      printed.push(recoveryKey);
    },
    /** Snapkeep's key is lost, and with it the keys of all destinations. */
    async loseKey(): Promise<void> {
      kits = {};
      const secret = `secret-${performance.now()}-0123456789012345`;
      await world.restart({ SNAPKEEP_SECRET: secret, SNAPKEEP_KEY_LOST: "true" });
    },
    isMounted: (disk: Disk): boolean => !existsSync(aside(disk)),
    pass(hours: number): void {
      wallMs += hours * hourMs;
      passedMs += hours * hourMs;
    },
    setClock(hours: number): void {
      wallMs += hours * hourMs;
    },
    /** Changes data in Consul, so that the next archive is different. */
    write: () => writeKey(consul.target(), "k", String(++written)),
    /** Another program saves its own snapshot. */
    async saveAsOther(file: string): Promise<void> {
      await world.write();
      writeFileSync(file, datedArchive(await fetchArchive(consul.target()), wallMs));
      utimesSync(file, wallMs / 1_000, wallMs / 1_000);
    },
    unmount(disk: Disk): void {
      renameSync(mountPoint(disk), aside(disk));
      mkdirSync(mountPoint(disk));
    },
    /** @returns files that were written into the empty folder in the meantime. */
    mount(disk: Disk): string[] {
      const strays = readdirSync(mountPoint(disk));
      rmSync(mountPoint(disk), { recursive: true });
      renameSync(aside(disk), mountPoint(disk));
      return strays;
    },
    async restart(change: Record<string, string> = {}): Promise<void> {
      await snapkeep.stop();
      snapkeep = await startRuntime({ ...options(), env: { ...env, ...change }, clock });
      env = { ...env, ...change, SNAPKEEP_KEY_LOST: "" };
    },
    /** The host is off for this long, so only the wall clock advances. */
    async reboot(offHours: number): Promise<void> {
      await snapkeep.stop();
      rebootHost(dataFolder);
      world.setClock(offHours);
      snapkeep = await startRuntime({ ...options(), clock });
    },
    /**
     * The host is lost, and Snapkeep is restored from a destination.
     * @param last happens between the last backup and the fire. @returns false if no destination has that backup.
     */
    async burnAndRestore(last: () => Promise<void>): Promise<boolean> {
      world.pass(1);
      await snapkeep.runtime.copy();
      await snapkeep.runtime.backUp();
      const { destinations } = await snapkeep.execute("copies.destinations", {});
      const from = destinations.find(({ backup }) => backup?.lastAt === new Date(wallMs).toISOString());
      if (from === undefined) return false;
      await last();
      await snapkeep.runtime.copy();
      await snapkeep.stop();
      rmSync(dataFolder, { recursive: true });
      await restoreFromDestination({
        env: readEnv({ ...env, SNAPKEEP_DATA: dataFolder }),
        configs: [{ kind: "folder", path: from.place }],
        identities: from.isSealed ? printed : [],
        onBytes: () => undefined,
      });
      snapkeep = await startRuntime({ ...options(), clock });
      return true;
    },
    /** Writes or removes enough keys for the alert about removed records. */
    async setManyKeys(areThere: boolean): Promise<void> {
      const keys = Array.from({ length: 30 }, (_, at) => ({ key: `many/${at}`, value: "x" }));
      if (areThere) await writeKeys(consul.target(), keys);
      else await callConsul(consul.target(), "DELETE", "/v1/kv/many/?recurse");
    },
    /** Runs `act` right before the next archive is written here, if that happens within a second. */
    async beforeNextArchive<T>(begin: () => Promise<unknown>, act: () => Promise<T>): Promise<T> {
      const { reached } = hold.next("create:before");
      await begin();
      await Promise.race([reached, sleep(1_000)]);
      const acting = act();
      // It may wait for the archive.
      await Promise.race([acting, sleep(300)]);
      hold.release();
      return acting;
    },
    /** Runs Snapkeep in a separate process and kills it in the middle of a snapshot. */
    async kill(afterMs: number): Promise<void> {
      await snapkeep.stop();
      const aheadMs = wallMs - Date.now();
      const victim = await startKillableServer({ ...options(), aheadMs });
      await world.write();
      void victim.beginTake().catch(() => undefined);
      await new Promise((resolve) => setTimeout(resolve, afterMs));
      await victim.kill();
      snapkeep = await startRuntime({ ...options(), clock });
    },
    async keepDatabase(): Promise<void> {
      await snapkeep.stop();
      copyTestDatabase(dataFolder, oldDatabase);
      oldEnv = env;
      oldKits = structuredClone(kits);
      snapkeep = await startRuntime({ ...options(), clock });
    },
    hasOldDatabase: () => existsSync(oldDatabase),
    async putDatabaseBack(): Promise<void> {
      await snapkeep.stop();
      copyTestDatabase(oldDatabase, dataFolder);
      env = oldEnv;
      kits = structuredClone(oldKits);
      snapkeep = await startRuntime({ ...options(), clock });
    },
    /**
     * Starts a test instance with a copy of all data next to the running one. Deletions in the test instance don't
     * matter.
     * @param isAlone the first instance is off meanwhile, as in a rehearsal.
     */
    async tryWithCopy(hours: number, { isAlone = false } = {}): Promise<void> {
      const copy = path.join(fixture, "test-instance");
      if (isAlone) await snapkeep.stop();
      copyDataFolder(dataFolder, copy);
      const other = await startRuntime({ ...options(), dataFolder: copy, clock });
      const { destinations } = await other.execute("copies.destinations", {});
      for (const { id, name, adopts, giveUpDays } of destinations)
        await other.execute("copies.saveDestination", { id, name, adopts, giveUpDays, outliveDays: 0 });
      for (const { id } of (await other.listRows()).slice(1))
        await other.execute("snapshots.delete", { id }).catch(() => undefined);
      // Both check every ten minutes.
      for (let look = 0; look < hours * 6; look += 1) {
        world.pass(1 / 6);
        await other.runtime.copy();
        if (look % 6 === 5) await other.runtime.sweep();
        if (!isAlone) await snapkeep.runtime.copy();
      }
      await other.remove();
      if (!isAlone) return;
      rebootHost(dataFolder);
      snapkeep = await startRuntime({ ...options(), clock });
    },
    /** A second datacenter, joined over the WAN. */
    async addDatacenter(): Promise<void> {
      second = await startConsulCluster({ datacenter: "dc2", dev: true, servers: 1 });
      await joinWan(consul, second);
    },
    hasSecondDatacenter: () => second !== null,
    /** The second datacenter is lost, and the servers of the first forget it in a restart. */
    async loseDatacenter(): Promise<void> {
      await second?.stop();
      second = null;
      await consul.server.restart();
      await consul.waitUntilReady();
    },
    async end(): Promise<void> {
      await snapkeep.remove();
      if (second !== null) await world.loseDatacenter();
      removeTempFolder(fixture);
    },
  };
  return world;
}
export type OrdinaryWorld = Awaited<ReturnType<typeof startOrdinaryWorld>>;
