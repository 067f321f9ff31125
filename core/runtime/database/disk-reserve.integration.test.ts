/**
 * Small disks need the namespaces of Linux.
 *
 * @module-tag linux
 */
import { closeSync, openSync, rmSync, statSync, writeSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { type KillableServer, startKillableServer } from "#testing/faults/killable-server.ts";
import { makeSmallDisk } from "#testing/faults/small-disk.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { refusal } from "#testing/refusal.ts";
import { clusterId } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

/**
 * The reserve is 1% of the disk, and SQLite's log grows to 4 MB before it is reused. A smaller reserve only lasts for a
 * few transactions, so late background work could use it up.
 */
const diskBytes = 500 * 1024 * 1024;
let consul: SingleServer;
let snapkeep: KillableServer;
let dataFolder: string;
let isOwnDisk = false;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  dataFolder = makeTempFolder("snapkeep-data-");
  const { startedBy, errorCode } = await makeSmallDisk(dataFolder, diskBytes);
  isOwnDisk = errorCode === "ENOSPC";
  snapkeep = await startKillableServer({
    consulAddress: consul.server.httpAddress,
    dataFolder,
    ...(isOwnDisk ? { startedBy } : {}),
  });
});
afterAll(async () => {
  await snapkeep?.kill();
  if (dataFolder !== undefined) removeTempFolder(dataFolder);
  await consul?.stop();
});

/** The disk only exists in the namespace of Snapkeep's process. */
const getPathOnDisk = (name: string): string => path.join(`/proc/${snapkeep.pid}/root`, dataFolder, name);

/** Fills the disk, like another program. @returns the file */
function fill(): string {
  const file = getPathOnDisk("of-another-program");
  const handle = openSync(file, "w");
  try {
    for (let bytes = 1024 * 1024; bytes >= 512;)
      try {
        writeSync(handle, Buffer.alloc(bytes, 1));
      } catch {
        bytes /= 2;
      }
  } finally {
    closeSync(handle);
  }
  return file;
}

it("if other programs have filled the disk, users can still free space, and snapshots fail with an explanation", async (context) => {
  if (!isOwnDisk) return context.skip("this system has no small disks");
  const first = await snapkeep.takeIndexed();
  expect((await snapkeep.takeIndexed()).state).toBe("verified");
  await waitFor("the reserve to be written", async () =>
    statSync(getPathOnDisk("reserve")).size === diskBytes / 100 ? true : null,
  );
  const file = fill();
  await waitFor("the reserve to be released", async () =>
    snapkeep.output().includes("reserved space was released") ? true : null,
  );
  const taken = await snapkeep.take();
  expect(taken).toMatchObject({ state: "failed", failureCode: "storage_full" });
  await snapkeep.execute("snapshots.delete", { id: first.id });
  expect(await snapkeep.snapshotRow(first.id)).toBeNull();
  rmSync(file);
  expect(await snapkeep.take({ clusterId, datacenter: "dc1" })).toMatchObject({ state: "verified" });
  expect(await refusal(snapkeep.execute("snapshots.get", { id: first.id }))).toMatch(/^not_found/);
});
