import { existsSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AppError } from "#core/kernel/errors.ts";
import { workerNames } from "#core/kernel/workers/worker-names.ts";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { createHold } from "#testing/faults/hold.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { runPeriodically } from "#testing/periodic-rounds.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";

runPeriodically(...workerNames);

let consul: SingleServer;
let snapkeep: TestRuntime;
const hold = createHold();
let beforeKeeping = async (): Promise<void> => undefined;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  await seedKeys({ client: consul.target(), count: 20 });
  snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    archiveChecksEveryMs: 20,
    env: { ...quickRestores, SNAPKEEP_CHECK_GB_PER_DAY: "50" },
    aroundStore: (store) => ({
      ...hold.around(store),
      link: (id, file) => beforeKeeping().then(() => store.link(id, file)),
    }),
  });
});
afterAll(async () => {
  hold.release();
  await snapkeep?.remove();
  await consul?.stop();
});

const hasIndex = (id: string) => existsSync(snapkeep.archivePath(id).replace(/snap$/, "contents"));
const indexedIds = async () => (await snapkeep.listRows()).map(({ id }) => id).filter(hasIndex);

it("indexes and archive checks wait for the end of a restore", async () => {
  const { id } = await snapkeep.take();
  // Otherwise, its search for losses would need the index of the safety snapshot.
  await snapkeep.runtime.summarize();
  const checkedAt = async () => (await snapkeep.execute("snapshots.get", { id })).checkedAt;
  const words = restoreWords(() => snapkeep, id);
  let during: unknown;
  beforeKeeping = async () => {
    during = { indexed: await indexedIds(), checkedAt: await checkedAt() };
  };
  const safety = hold.next("commit:before");
  const restoreId = await words.begin();
  await safety.reached;
  await askRecords(snapkeep.dataFolder, 'UPDATE "Snapshot" SET "checkedAt" = NULL WHERE "id" = ?', id);
  hold.release();

  expect(await words.ended(restoreId)).toMatchObject({ state: "succeeded" });
  expect(during).toEqual({ indexed: [id], checkedAt: null });
  await snapkeep.execute("contents.history", { clusterId, datacenter: "dc1", name: "any" });
  expect(await indexedIds()).toHaveLength(3);
  await waitFor("the archive to be read again", checkedAt);
});

it("creates postponed indexes after a restart with a full disk, even if archive checks are off", async () => {
  beforeKeeping = async () => undefined;
  await restoreWords(() => snapkeep, (await snapkeep.take()).id).restore();
  await snapkeep.stop();
  const full = new AppError("storage_full", "No disk space left.");
  let isFull = true;
  snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    dataFolder: snapkeep.dataFolder,
    env: { SNAPKEEP_CHECK_GB_PER_DAY: "0" },
    aroundStore: (store) => ({
      ...store,
      create: (id, part) => (isFull ? Promise.reject(full) : store.create(id, part)),
    }),
  });
  await snapkeep.runtime.summarize();
  isFull = false;

  const history = await snapkeep.execute("contents.history", { clusterId, datacenter: "dc1", name: "any" });
  expect(history.unread).toBe(0);
});
