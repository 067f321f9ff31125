import { beforeAll, expect, it } from "vitest";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import { createPartialRestoreFiles } from "../plan-files/files.ts";
import { createChangedSinceListedCheck } from "./list-check.ts";
import { planDeletions } from "./plan-deletions.ts";

const consul = prepareConsul();
const entry = { Kind: "service-defaults", Name: "web", Protocol: "http" };
const label = "Config entry service-defaults/web";

beforeAll(async () => {
  await consul.call("PUT", "/v1/config", entry);
  await consul.call("PUT", "/v1/kv/key", 1);
});

/** Plans to delete the key and the config entry. */
async function plan(reading: PlanConnection, listedIndexes = new Map<string, number>()) {
  const box = createSecretBox("a key for tests, and for nothing else");
  const values = await createPartialRestoreFiles(folderWith({}), box).openAppender("p", "plan");
  const deleted: string[] = [];
  const wanted = { keys: [Buffer.from("key")], configEntries: ["service-defaults/web"] };
  const { labels } = await planDeletions(
    { reading, listCheck: createChangedSinceListedCheck({ listedIndexes }) },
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

it("a plan doesn't delete what was written after the list of differences", async () => {
  const names = [`kv:${Buffer.from("key").toString("base64url")}`, "config-entry:service-defaults/web"];
  const { deleted } = await plan(consul.connection(), new Map(names.map((name) => [name, 1])));
  expect(deleted).toEqual([]);
});
