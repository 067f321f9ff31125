import { randomBytes } from "node:crypto";
import { afterAll, beforeAll, expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul } from "#testing/consul-http.ts";
import { writeKeys } from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId, startRuntime, type TestRuntime, type UserCaller, userWith } from "#testing/runtime.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
let passedMs = 0;

const fill = (folder: string, count: number, bytes = 10) =>
  writeKeys(
    consul.target(),
    Array.from({ length: count }, (_, at) => ({
      key: `${folder}${at}`,
      value: randomBytes(bytes).toString("base64"),
    })),
  );

/** Two weeks in which Vault's leases pile up, with a retention that leaves two snapshots. */
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  const begin = Date.now();
  snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    clock: { nowMs: () => begin + passedMs, monotonicMs: () => performance.now() + passedMs },
  });
  await snapkeep.execute("retention.save", { clusterId, last: 2, leastDays: 0 });
  for (const [folder, count] of Object.entries({
    "vault/logical/": 30,
    "tiny/": 5,
    "config/": 12,
    "teams/a/": 10,
  }))
    await fill(folder, count);
  for (const storage of ["vault/", "teams/b/safe/"])
    await callConsul(consul.target(), "PUT", `/v1/kv/${storage}core/keyring`, "sealed");
  for (let day = 0; day < 14; day += 2) {
    for (const role of ["web", "db"]) await fill(`vault/sys/expire/${role}-${day}/`, 20, 10_000);
    await callConsul(consul.target(), "DELETE", "/v1/kv/jobs/?recurse");
    await fill(`jobs/${day}/`, 15);
    passedMs += 2 * dayMs;
    await snapkeep.take();
    await snapkeep.runtime.summarize();
    await snapkeep.runtime.sweep();
  }
  // The first deletions in jobs/ weren't recurring yet, so their losses have kept snapshots from retention.
  for (const { id } of (await snapkeep.listRows()).slice(2))
    await snapkeep.execute("snapshots.delete", { id });
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

it("steady growth raises an alert that names the record type and the folder, although the early snapshots are gone", async () => {
  expect((await snapkeep.listRows()).length).toBeLessThan(4);
  await snapkeep.runtime.watch();
  const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
  expect(alerts.find(({ condition }) => condition === "size")).toMatchObject({
    // How well Consul compresses these values depends on the Go that it was built with.
    title: expect.stringMatching(
      /^The snapshots of dc1 in default have grown from 1\.\d MB to [23]\.\d MB since /,
    ),
    detail: expect.stringMatching(/^Keys take up (99|100)% of the snapshot \(354 records\)/),
    action: { label: "Open vault/sys/expire/" },
  });
});

it("suggests watching the folders that the leases hide, except for Vault's, tiny ones and those that often lose keys", async () => {
  expect((await snapkeep.execute("changes.suggestFolders", { clusterId })).folders).toEqual([
    { folder: "config/", keys: 12, hiddenBy: "vault/sys/" },
  ]);
});

it("names the watched folders that are in Vault's storage or contain one", async () => {
  const vaultFolders = ["vault/logical/", "vault", " /vault/sys/expire/\r", "teams/"];
  const folders = ["config/", "teams/a/", "vault/none/", ...vaultFolders].join("\n");
  const checkAs = (user: UserCaller) =>
    snapkeep.execute("changes.findEmptyFolders", { clusterId, folders }, user);
  expect(await checkAs(userWith("viewer"))).toEqual({ folders: ["vault/none/"], vaultFolders });
  const outsider = userWith("administrator", { clusterId, datacenter: "dc2" });
  expect(await checkAs(outsider)).toEqual({ folders: [], vaultFolders: [] });
});
