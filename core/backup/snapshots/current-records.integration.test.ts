import { readFileSync, writeFileSync } from "node:fs";
import { Readable } from "node:stream";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { UserCaller } from "#core/kernel/operations/operation.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { startClosedServer } from "#testing/faults/closed-server.ts";
import {
  administrator,
  clusterId,
  startRuntime,
  type TestRuntime,
  testRequest,
  userWith,
} from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
const closed = await startClosedServer();
const dc1 = { clusterId, datacenter: "dc1" };

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress });
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
  closed.stop();
});

async function upload(archive: Buffer, more: object = {}, caller: UserCaller = administrator) {
  const input = { fileName: "a.snap", bytes: archive.length, ...dc1, ...more };
  const ticket = (await snapkeep.execute("snapshots.beginUpload", input, caller)).url.split("/").at(-1) ?? "";
  return snapkeep.runtime.streams.upload(
    ticket,
    caller,
    testRequest("stream"),
    Readable.from([archive]),
    null,
  );
}
async function takeArchive() {
  const { id } = await snapkeep.take();
  return { id, archive: readFileSync(snapkeep.archivePath(id)) };
}

describe("the upload of a file that Snapkeep has", () => {
  it("returns the existing snapshot, and leaves neither a row nor a file", async () => {
    const { id, archive } = await takeArchive();
    const files = snapkeep.archiveFiles();
    expect(await upload(archive)).toEqual({ id, isNew: false });
    expect(snapkeep.archiveFiles()).toEqual(files);
    expect((await snapkeep.execute("snapshots.list", {})).total).toBe(1);
    expect((await snapkeep.auditRows()).at(-1)).toMatchObject({
      outcome: "ok",
      detail: `already stored as ${id}`,
    });
  });

  it("is stored if the existing archive is damaged, although no check has noticed", async () => {
    const { id, archive } = await takeArchive();
    writeFileSync(snapkeep.archivePath(id), Buffer.alloc(archive.length));
    const uploaded = await upload(archive);
    expect(readFileSync(snapkeep.archivePath(uploaded.id))).toEqual(archive);
  });

  it("is stored if the sender can't see the existing snapshot", async () => {
    const { id, archive } = await takeArchive();
    await snapkeep.execute("snapshots.delete", { id });
    await upload(archive, everywhere);
    expect(await upload(archive, {}, userWith("operator", dc1))).toMatchObject({ isNew: true });
  });

  it("is stored if it has to be pinned, and is then as stale as the existing snapshot", async () => {
    const { id, archive } = await takeArchive();
    await askRecords(
      snapkeep.dataFolder,
      `UPDATE "Snapshot" SET "state" = 'stale', "knownLeader" = false WHERE "id" = '${id}'`,
    );
    const uploaded = await upload(archive, { pin: true });
    expect(await snapkeep.snapshotRow(uploaded.id)).toMatchObject({
      state: "stale",
      pinned: true,
      source: "upload",
    });
  });
});

it.each(["-taken", "taken", "size"] as const)(
  "sorted by %s, an emptied last page leads to the page before it",
  async (sort) => {
    for (const note of [sort, sort, sort]) await snapkeep.take({ note: `page${note}` });
    const list = (cursor?: string | null) =>
      snapkeep.execute("snapshots.list", { q: `page${sort}`, sort, limit: 2, ...(cursor && { cursor }) });
    const first = await list();
    for (const { id } of (await list(first.nextCursor)).rows)
      await snapkeep.execute("snapshots.delete", { id });
    const emptied = await list(first.nextCursor);
    expect(emptied).toMatchObject({ rows: [], total: 2, nextCursor: null });
    expect(await list(emptied.previousCursor)).toMatchObject({
      rows: first.rows.map(({ id }) => ({ id })),
      nextCursor: null,
    });
  },
);

it("a failed snapshot has no pin, also if an earlier version has left one", async () => {
  const down = await snapkeep.execute("clusters.create", { name: "down", addresses: [closed.url] });
  const { id } = await snapkeep.take({ clusterId: down.id, pin: true });
  expect(await snapkeep.snapshotRow(id)).toMatchObject({ state: "failed", pinned: false });
  await snapkeep.stop();
  await askRecords(snapkeep.dataFolder, `UPDATE "Snapshot" SET "pinned" = true WHERE "id" = '${id}'`);
  await askRecords(snapkeep.dataFolder, `DELETE FROM "Setting" WHERE "key" = 'migrations.data'`);
  snapkeep = await startRuntime({ consulAddress: "", dataFolder: snapkeep.dataFolder });
  await snapkeep.execute("snapshots.delete", { id });
  expect(await snapkeep.snapshotRow(id)).toBeNull();
});
