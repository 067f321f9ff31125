import { cpSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import { afterAll, afterEach, beforeAll } from "vitest";
import type { SaveDestinationInput } from "#core/backup/destinations/contract.ts";
import { minuteMs } from "#core/kernel/durations.ts";
import { type SingleServer, startConsulServer } from "./consul-cluster.ts";
import { writeKey } from "./consul-http.ts";
import { makeTempFolder, removeTempFolder } from "./leftovers.ts";
import { newDataFolder, startRuntime, type TestRuntime } from "./runtime.ts";
import { copyTestDatabase } from "./test-records.ts";

export type CopyFixture = Awaited<ReturnType<typeof openFixture>>;

/** The same files in a folder with another inode. To Snapkeep, that looks like a reboot of its host. */
export function rebootHost(dataFolder: string): void {
  const old = `${dataFolder}.old`;
  renameSync(dataFolder, old);
  mkdirSync(dataFolder, { mode: 0o700 });
  for (const name of readdirSync(old)) renameSync(path.join(old, name), path.join(dataFolder, name));
  rmSync(old, { recursive: true });
}

/** Copies a data folder with its database, as for a test instance. */
export function copyDataFolder(from: string, to: string): void {
  cpSync(from, to, { recursive: true, filter: (file) => !file.endsWith(".lock") });
  copyTestDatabase(from, to);
}

/** Starts one Consul for a test file. @returns a function that starts a Snapkeep with one folder as its destination. */
export function prepareCopyFixtures(): (settings?: Partial<SaveDestinationInput>) => Promise<CopyFixture> {
  let consul: SingleServer;
  const fixtures: CopyFixture[] = [];
  beforeAll(async () => {
    consul = await startConsulServer({ dev: true });
  });
  afterEach(async () => {
    for (const fixture of fixtures.splice(0)) await fixture.close();
  });
  afterAll(() => consul?.stop());
  return async (settings = {}) => {
    const fixture = await openFixture(consul, settings);
    fixtures.push(fixture);
    return fixture;
  };
}

async function openFixture(consul: SingleServer, settings: Partial<SaveDestinationInput>) {
  const folder = makeTempFolder("snapkeep-copy-room-");
  const disk = path.join(folder, "disk");
  mkdirSync(disk);
  let passedMs = 0;
  const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };
  const dataFolder = newDataFolder();
  const start = (its = dataFolder, env: Record<string, string> = {}) =>
    startRuntime({ consulAddress: consul.server.httpAddress, dataFolder: its, clock, env });
  let snapkeep = await start();
  const others: TestRuntime[] = [];
  const input = { name: "disk", config: { kind: "folder", path: disk } as const, ...settings };
  const { id } = await snapkeep.execute("copies.saveDestination", input);

  /** Time passes, and then these instances do their background work. */
  async function pass(ms: number, ...instances: TestRuntime[]): Promise<void> {
    passedMs += ms;
    for (const { runtime } of instances.length > 0 ? instances : [snapkeep]) {
      await runtime.copy();
      await runtime.sweep();
    }
  }

  return {
    ...{ folder, disk, dataFolder, id, pass },
    get snapkeep() {
      return snapkeep;
    },
    /** Takes and copies snapshots, a minute apart. */
    async take(count = 1): Promise<string[]> {
      const ids: string[] = [];
      while (ids.length < count) {
        await writeKey(consul.target(), "k", `${passedMs}`);
        ids.push((await snapkeep.take()).id);
        await snapkeep.runtime.summarize();
        await pass(minuteMs);
      }
      return ids;
    },
    async restart(between: () => unknown = () => null, env: Record<string, string> = {}): Promise<void> {
      await snapkeep.stop();
      await between();
      snapkeep = await start(dataFolder, env);
      await snapkeep.runtime.copy();
    },
    /** Starts a second instance. Without a folder, it is another installation. */
    async startOther(its = newDataFolder()): Promise<TestRuntime> {
      const other = await start(its);
      others.push(other);
      await other.runtime.copy();
      return other;
    },
    /** The snapshots that have a file on the disk, oldest first. */
    onDisk: (root = disk): string[] =>
      readdirSync(root, { recursive: true, encoding: "utf8" })
        .sort()
        .flatMap((name) => /(s-\w+)\.snap(\.age)?$/.exec(name)?.[1] ?? []),
    isLocal: (snapshotId: string): boolean => existsSync(snapkeep.archivePath(snapshotId)),
    destination: async (of = snapkeep) => (await of.execute("copies.destinations", {})).destinations[0],
    /** The open alerts about copies and the database. */
    async alerts(of = snapkeep): Promise<string[]> {
      await of.runtime.watch();
      const { alarms: alerts } = await of.execute("alerts.list", {});
      return alerts.flatMap(({ condition, endedAt, title, detail }) =>
        ["copies", "records"].includes(condition) && endedAt === null ? [`${title} ${detail}`] : [],
      );
    },
    async close(): Promise<void> {
      for (const one of [...others, snapkeep]) await one.remove();
      removeTempFolder(folder);
    },
  };
}
