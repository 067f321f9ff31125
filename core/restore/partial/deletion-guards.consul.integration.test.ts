import { beforeAll, expect, it, onTestFinished } from "vitest";
import { createSecretBox } from "#core/kernel/secret-box.ts";
import { callConsul } from "#testing/consul-http.ts";
import { startConsulFederation } from "#testing/consul-wan.ts";
import { connectTo, prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { createPartialRestoreFiles } from "./files.ts";
import { planDeletions } from "./plan-deletions.ts";
import type { Reading } from "./read-keys.ts";

const consul = prepareConsul();
const entry = { Kind: "service-defaults", Name: "web", Protocol: "http" };
const label = "Config entry service-defaults/web";

beforeAll(async () => {
  await consul.call("PUT", "/v1/config", entry);
  await consul.call("PUT", "/v1/kv/key", 1);
});

/** Plans to delete the key and the config entry. */
async function plan(reading: Reading) {
  const box = createSecretBox("a key for tests, and for nothing else");
  const values = await createPartialRestoreFiles(folderWith({}), box).append("p", "plan");
  const deleted: string[] = [];
  const wanted = { keys: [Buffer.from("key")], configEntries: ["service-defaults/web"] };
  const { labels } = await planDeletions(
    reading,
    wanted,
    values,
    async (item) => void deleted.push(item.label),
  ).finally(values.close);
  return { deleted, kept: labels };
}

it.each([
  ["read", { deleted: ["key", label], kept: [] }],
  ["deny", { deleted: [], kept: ["key", label] }],
])("a plan with the policy %s only deletes what it can save for an undo", async (policy, planned) => {
  const token = await consul.tokenWith(
    `key "key" { policy = "${policy}" } service "web" { policy = "${policy}" }`,
  );
  expect(await plan({ ...consul.connection(), token })).toEqual(planned);
});

it("a plan fails if Consul doesn't say which datacenter owns the config entry", async () => {
  const { connection, proxy } = await consul.behindProxy();
  await proxy.use(
    { kind: "answer-at-once", status: 500, text: "rpc error" },
    { path: "/v1/acl/replication" },
  );
  await expect(plan(connection)).rejects.toThrow("rpc error");
});

it("a plan for a secondary datacenter keeps the primary's config entry", async () => {
  const federation = await startConsulFederation({ dev: true });
  onTestFinished(() => federation.stop());
  const secondary = federation.secondary.target();
  await callConsul(federation.primary.target(), "PUT", "/v1/config", entry);
  await expect.poll(() => callConsul(secondary, "GET", "/v1/config/service-defaults")).toHaveLength(1);
  const client = connectTo(secondary.httpAddress);
  onTestFinished(() => client.close());
  const reading = { client, datacenter: "dc2", token: undefined, signal: new AbortController().signal };
  expect(await plan(reading)).toEqual({ deleted: [], kept: [label] });
});
