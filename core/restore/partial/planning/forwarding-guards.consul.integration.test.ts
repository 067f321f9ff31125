import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { askConsul, callConsul } from "#testing/consul-http.ts";
import { joinWan } from "#testing/consul-wan.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { connectTo } from "#testing/fixtures/consul-fixture.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { waitFor } from "#testing/wait-for.ts";
import { createPartialRestoreFiles } from "../plan-files/files.ts";
import { toPlanChoice } from "../selection/selection.ts";
import { createChangedSinceListedCheck } from "./list-check.ts";
import type { SelectedSnapshotData } from "./plan-archive.ts";
import { planDeletions } from "./plan-deletions.ts";
import { planRecords } from "./plan-records.ts";

type Name = "primary" | "secondary" | "independent" | "unfederated";

const entry = { Kind: "service-defaults", Name: "web", Protocol: "http" };
const listCheck = createChangedSinceListedCheck({ listedIndexes: new Map() });
const selection = { kind: "config-entry", identity: "service-defaults/web" } as const;
const wanted: SelectedSnapshotData = {
  records: [{ ...selection, fields: { Kind: entry.Kind, Entry: { ...entry, Protocol: "grpc" } } }],
  keys: new Map(),
  below: new Map(),
  allKeys: 0,
  absent: { prefixes: new Set(), keys: new Set(), lostKeys: 0 },
  acls: [],
  wildcards: [],
  vaults: [],
  elsewhere: new Set(),
  ambiguous: new Set(),
};
let servers: Record<Name, SingleServer>;

beforeAll(async () => {
  const [primary, secondary, independent, unfederated] = await Promise.all([
    startConsulServer({ dev: true, datacenter: "primary" }),
    startConsulServer({ dev: true, datacenter: "secondary", primaryDatacenter: "primary" }),
    startConsulServer({ dev: true, datacenter: "independent" }),
    startConsulServer({ dev: true, datacenter: "unfederated" }),
  ]);
  servers = { primary, secondary, independent, unfederated };
  for (const owner of [primary, independent, unfederated])
    await callConsul(owner.target(), "PUT", "/v1/config", entry);
  await Promise.all([joinWan(primary, secondary), joinWan(primary, independent)]);
  await waitFor("the replicated entry", () =>
    callConsul(secondary.target(), "GET", `/v1/config/${selection.identity}`),
  );
});
afterAll(() => Promise.all(Object.values(servers).map((server) => server.stop())));

/** Plans to overwrite and to delete the config entry of a datacenter. Each function returns the number of writes. */
async function openPlans(datacenter: Name, address: string) {
  const client = connectTo(address);
  onTestFinished(() => client.close());
  const box = createSecretBox("a key for tests, and for nothing else");
  const values = await createPartialRestoreFiles(folderWith({}), box).openAppender("p", "plan");
  onTestFinished(() => values.close());
  const reading = { client, datacenter, token: undefined, signal: new AbortController().signal };
  return {
    async overwrite(): Promise<number> {
      const unused = () => expect.unreachable();
      const sources = {
        reading,
        listCheck,
        nowMs: 0,
        readLiveAcls: unused,
        findLostAcl: unused,
        readSnapshotAcls: unused,
      };
      return (await planRecords(sources, toPlanChoice([selection]), wanted, values)).items.length;
    },
    async delete(): Promise<number> {
      let writes = 0;
      const { labels } = await planDeletions(
        { reading, listCheck },
        { keys: [], configEntries: [selection.identity] },
        values,
        async () => {
          writes += 1;
        },
      );
      expect(labels).toEqual(writes === 0 ? ["Config entry service-defaults/web"] : []);
      return writes;
    },
  };
}

async function openUnansweredPlans(datacenter: Name) {
  const proxy = await startFaultProxy({ target: servers[datacenter].server.httpAddress });
  onTestFinished(() => proxy.stop());
  await proxy.use(
    { kind: "answer-at-once", status: 500, text: "rpc error" },
    { path: "/v1/acl/replication" },
  );
  return openPlans(datacenter, proxy.address);
}

describe.each(["overwrite", "delete"] as const)("a plan to %s a config entry", (action) => {
  it.each<[Name, Name, number]>([
    ["primary", "primary", 1],
    ["primary", "secondary", 1],
    ["independent", "independent", 1],
    ["secondary", "secondary", 0],
    ["secondary", "primary", 0],
    ["independent", "primary", 0],
  ])(
    "in the %s datacenter, through an agent of the %s one, has %i writes",
    async (datacenter, agent, writes) => {
      const plans = await openPlans(datacenter, servers[agent].server.httpAddress);
      expect(await plans[action]()).toBe(writes);
    },
  );

  it("fails in a federation that doesn't name its primary datacenter", async () => {
    const plans = await openUnansweredPlans("secondary");
    await expect(plans[action]()).rejects.toThrow("rpc error");
  });

  it("doesn't need that answer without a federation", async () => {
    const plans = await openUnansweredPlans("unfederated");
    expect(await plans[action]()).toBe(1);
  });
});

it("Consul writes a config entry to the agent's primary datacenter, although the request names another", async () => {
  const { primary, independent } = servers;
  const path = "/v1/config/service-defaults/db";
  await callConsul(primary.target(), "PUT", "/v1/config?dc=independent", { ...entry, Name: "db" });
  expect(await askConsul(primary.target(), "GET", path)).toMatchObject({ status: 200 });
  expect(await askConsul(independent.target(), "GET", path)).toMatchObject({ status: 404 });
});
