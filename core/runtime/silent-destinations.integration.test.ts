import { readFileSync, truncateSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { startTcpProxy, type TcpProxy } from "#testing/faults/tcp-proxy.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";

let consul: SingleServer;
let s3: S3Server;
let link: TcpProxy;
let snapkeep: TestRuntime;

beforeAll(async () => {
  [consul, s3] = await Promise.all([startConsulServer({ dev: true }), startS3Server()]);
  link = await startTcpProxy(Number(new URL(s3.endpoint).port));
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress });
});
afterAll(async () => {
  await snapkeep?.remove();
  await link?.stop();
  s3?.stop();
  await consul?.stop();
});

async function addBucket(name: string, endpoint: string): Promise<void> {
  const { accessKeyId, secretAccessKey } = s3;
  await s3.createBucket(name);
  const config = { kind: "s3", bucket: name, endpoint, accessKeyId, secretAccessKey } as const;
  await snapkeep.execute("copies.saveDestination", { encryption: "none", name, config });
}

it("a destination gets copies and the database while a repair and a backup wait for a silent one", async () => {
  await addBucket("far", `http://127.0.0.1:${link.port}`);
  const lost = await snapkeep.takeIndexed();
  await snapkeep.runtime.copy();
  link.cut();
  const archive = readFileSync(snapkeep.archivePath(lost.id));
  truncateSync(snapkeep.archivePath(lost.id), 10);
  await snapkeep.execute("snapshots.archive", { id: lost.id });
  expect((await snapkeep.execute("snapshots.get", { id: lost.id })).state).toBe("corrupt");
  await addBucket("near", s3.endpoint);
  const { id } = await snapkeep.takeIndexed();

  const copied = snapkeep.runtime.copy();
  const copies = async () => (await snapkeep.execute("copies.list", { snapshotId: id })).rows;
  await expect
    .poll(copies)
    .toContainEqual(expect.objectContaining({ destinationName: "near", state: "good" }));
  const backedUp = snapkeep.runtime.backUp();
  const withBackup = async () =>
    (await snapkeep.execute("copies.destinations", {})).destinations.filter(({ backup }) => backup?.lastAt);
  await expect.poll(withBackup).toMatchObject([{ name: "near" }]);

  link.mend();
  await Promise.all([copied, backedUp]);
  expect(await withBackup()).toHaveLength(2);
  expect(readFileSync(snapkeep.archivePath(lost.id))).toEqual(archive);
});
