import { afterAll, beforeAll, expect, it } from "vitest";
import { callConsul } from "#testing/consul-http.ts";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import {
  deleteTree,
  partialRestoreWords,
  readTree,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { isKeyUsableInTransaction, toKeyPath } from "../keys/keys.ts";

const consul = prepareConsul();
const dc = { clusterId, datacenter: "dc1" };
const keyCount = 3;
let snapkeep: TestRuntime;

beforeAll(async () => {
  snapkeep = await startRuntime({ consulAddress: consul.address(), token: consul.target().token });
});
afterAll(() => snapkeep?.remove());

async function writeFolder(folder: Buffer): Promise<void> {
  for (let at = 0; at < keyCount; at += 1) {
    const key = Buffer.concat([folder, Buffer.from(`setting-${at}`)]);
    if (isKeyUsableInTransaction(key))
      await writeKeys(consul.target(), [{ key: key.toString(), value: "old" }]);
    else await callConsul(consul.target(), "PUT", toKeyPath(key), "old");
  }
}

async function take(): Promise<string> {
  const { id } = await snapkeep.take();
  await snapkeep.runtime.summarize();
  return id;
}

it.each([
  ["a line break", Buffer.from("a/pay\r\nments/")],
  ["a null byte", Buffer.from("b/pay\0ments/")],
  ["a no-break space", Buffer.from("pay\u00a0ments/")],
  ["a byte order mark", Buffer.from("\ufeffpayments/")],
  ["a replacement character", Buffer.from("c/\ufffd/")],
  ["Latin-1 on the second level", Buffer.from("d/größe/", "latin1")],
  ["Latin-1 on the first level", Buffer.from("größe/", "latin1")],
  ["an empty level", Buffer.from("e//payments/")],
  ["3,000 characters", Buffer.from(`f/${"ü".repeat(3_000)}/`)],
])("the button of a loss restores a folder whose name has %s", async (_, folder) => {
  await writeFolder(folder);
  const snapshotId = await take();
  const keysBefore = (await readTree(consul.target())).size;
  await deleteTree(consul.target(), "");
  await take();

  const losses = (await snapkeep.execute("losses.list", dc)).datacenters[0]?.losses ?? [];
  const selections = losses.flatMap((loss) =>
    loss.snapshot?.snapshotId === snapshotId ? loss.selections : [],
  );
  const restores = partialRestoreWords(() => snapkeep, snapshotId);
  const plan = await restores.plan(selections);
  expect(plan).toMatchObject({ state: "planned", counts: { create: keyCount } });
  expect(await restores.apply(plan.id)).toMatchObject({ state: "applied" });
  expect((await readTree(consul.target())).size).toBe(keysBefore);

  await take();
  expect((await snapkeep.execute("losses.list", dc)).datacenters[0]?.losses).toEqual([]);
  // The next row starts without keys, and without a loss.
  await deleteTree(consul.target(), "");
  await take();
  for (const { id } of (await snapkeep.execute("losses.list", dc)).datacenters[0]?.losses ?? [])
    await snapkeep.execute("losses.markIntended", { id, reason: "a test" });
});
