/**
 * Small disks need the namespaces of Linux.
 *
 * @module-tag linux
 */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, fetchArchive, writeKey } from "#testing/consul-http.ts";
import { seedBytes } from "#testing/data/seed-bytes.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { type KillableServer, startKillableServer } from "#testing/faults/killable-server.ts";
import { exchangeRaw } from "#testing/faults/raw-exchange.ts";
import { makeFileLimit, makeSmallDisk } from "#testing/faults/small-disk.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

const fullText = "The archive disk is full. Nothing was stored. Free up space, then try again.";
/** Larger than the database, smaller than the big archive. */
const diskBytes = 8 * 1024 * 1024;

let consul: SingleServer;
let proxy: FaultProxy;
let tooBig: Buffer;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
});

afterAll(async () => {
  await proxy?.stop();
  await consul?.stop();
});

beforeEach(() => proxy.clear());

const growState = async (keys = 30) => {
  for (let index = 0; index < keys; index += 1) {
    await writeKey(consul.target(), `big/${index}`, seedBytes(`big/${index}`, 500_000));
  }
};
const shrinkState = () => callConsul(consul.target(), "DELETE", "/v1/kv/big/?recurse");

describe.each([
  ["a disk that is full", (folder: string) => makeSmallDisk(folder, diskBytes)],
  ["a limit on the size of files", async () => makeFileLimit(diskBytes)],
])("%s", (_name, makeDisk) => {
  let dataFolder: string;
  let snapkeep: KillableServer;
  let isLimitedByFile: boolean;

  beforeAll(async () => {
    dataFolder = makeTempFolder("snapkeep-data-");
    const archives = path.join(dataFolder, "archives");
    mkdirSync(archives);
    const { startedBy, errorCode } = await makeDisk(archives);
    isLimitedByFile = errorCode === "EFBIG";
    snapkeep = await startKillableServer({ consulAddress: proxy.address, dataFolder, startedBy });
    await growState();
    tooBig = await fetchArchive(consul.target());
    expect(tooBig.length).toBeGreaterThan(diskBytes);
  });

  afterAll(async () => {
    await snapkeep?.kill();
    if (dataFolder !== undefined) removeTempFolder(dataFolder);
  });

  const storedBytes = async () => (await snapkeep.execute("snapshots.list", {})).storedBytes;

  it("makes the snapshot fail with an explanation and leaves no file", async () => {
    const row = await snapkeep.takeIndexed();
    expect(row).toMatchObject({
      state: "failed",
      failureCode: "storage_full",
      failureText: fullText,
      archiveBytes: null,
    });
    const about = (await snapkeep.auditRows()).filter((entry) => entry.correlationId === row.correlationId);
    expect(about.map((entry) => [entry.outcome, entry.detail])).toEqual([
      ["intent", null],
      ["failed", fullText],
    ]);
    // Partial data would take space from the next snapshot.
    expect(await storedBytes()).toBe(0);
    await waitFor("Consul to be let go", async () =>
      proxy.requests.every((seen) => seen.finished) ? true : null,
    );
  });

  it("refuses an upload that announces more than the free space before its first byte", async () => {
    const input = { fileName: "huge.snap", bytes: 2 ** 52 };
    await expect(snapkeep.execute("snapshots.beginUpload", input, snapkeep.user)).rejects.toThrow(
      /^The upload is .+, but the archive disk has only .+ left\./,
    );
  });

  it("refuses the upload with the reason, while the browser still sends, and keeps nothing of it", async () => {
    await shrinkState();
    await growState(12);
    // The upload fits when it is announced. Then a snapshot takes the space, or the limit for files ends it.
    const body = isLimitedByFile ? tooBig : await fetchArchive(consul.target());
    const input = { fileName: "big.snap", bytes: body.length };
    const { url, snapshotId } = await snapkeep.execute("snapshots.beginUpload", input, snapkeep.user);
    const other = await snapkeep.takeIndexed();
    const answer = await exchangeRaw(`${snapkeep.origin}${url}`, {
      method: "PUT",
      headers: {
        Cookie: snapkeep.cookie,
        Origin: snapkeep.origin,
        "Content-Length": String(body.length),
      },
      body,
    });
    await snapkeep.execute("snapshots.delete", { id: other.id });
    expect(answer).toMatchObject({ status: 507, errorCode: null });
    expect(JSON.parse(answer.body.toString())).toMatchObject({ code: "storage_full", detail: fullText });
    expect(await snapkeep.snapshotRow(snapshotId)).toBeNull();
    const outcome = (await snapkeep.auditRows()).find((entry) => entry.targetId === snapshotId);
    expect(outcome).toMatchObject({ outcome: "failed", detail: fullText });
  });

  it("doesn't stop later snapshots: smaller ones succeed, and all space is available again", async () => {
    await shrinkState();
    const small = await snapkeep.takeIndexed();
    expect(small).toMatchObject({ state: "verified" });
    await snapkeep.execute("snapshots.delete", { id: small.id });
    // Uses three quarters of the space, which needs the leftovers to be removed.
    await growState(12);
    expect(await snapkeep.takeIndexed()).toMatchObject({ state: "verified" });
    await shrinkState();
  });
});

it("if the archive folder can't be written, the snapshot fails with the system's error, and the connection to Consul is closed", async () => {
  // The folder breaks after Snapkeep has checked it.
  let beforeWriting = (): void => {
    beforeWriting = () => undefined;
    rmSync(archives, { recursive: true, force: true });
    // A file in place of the folder stops root, too.
    writeFileSync(archives, "");
  };
  const snapkeep = await startRuntime({
    consulAddress: proxy.address,
    aroundStore: (store) => ({
      ...store,
      create(...given) {
        beforeWriting();
        return store.create(...given);
      },
    }),
  });
  const archives = path.join(snapkeep.dataFolder, "archives");
  const row = await snapkeep.takeIndexed();
  expect(row).toMatchObject({ state: "failed", failureCode: "storage_failed" });
  expect(row.failureText).toMatch(/^Can't write to the archive folder: /);
  await waitFor("Consul to be let go", async () =>
    proxy.requests.every((seen) => seen.finished) ? true : null,
  );
  rmSync(archives);
  expect(await snapkeep.takeIndexed()).toMatchObject({ state: "verified" });
  await snapkeep.remove();
});
