import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { kvsEntry, type TestRecord, writeArchive } from "#testing/data/archive-writer.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";

// Consul Enterprise isn't available for tests, so these archives are built from the fields in Consul's source: a key
// (structs.DirEntry) embeds acl.EnterpriseMeta, whose Partition and Namespace are stored beside the key's own fields in
// msgpack.

const key = (Key: string, Value: string, Partition: string, Namespace: string): TestRecord => ({
  type: 2,
  value: { ...(kvsEntry(Key, Buffer.from(Value), 9) as object), Partition, Namespace },
});
/** Enterprise's state is sorted by partition and namespace first. */
const records = (password: string) => [
  key("db/url", "of all", "default", "default"),
  key("plain", "1", "default", "default"),
  key("db/url", password, "default", "team-a"),
  key("only", "2", "default", "team-a"),
  key("db/url", "far away", "edge", "team-a"),
];
const teamA = { partition: "default", namespace: "team-a" };

let consul: SingleServer;
let snapkeep: TestRuntime;
let id: string;
let later: string;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress });
  const dc = { clusterId, datacenter: "dc1" };
  id = await uploadArchive(snapkeep, writeArchive({ records: records("of team a") }), dc);
  later = await uploadArchive(snapkeep, writeArchive({ records: records("changed") }), dc);
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

const idOf = (text: string) => Buffer.from(text).toString("base64url");
const read = async (keyId: string) => {
  const { entry, value } = await snapkeep.execute("contents.value", { id, keyId });
  return { ...entry, value: value.state === "open" ? Buffer.from(value.base64, "base64").toString() : null };
};

describe("a key that several partitions and namespaces have", () => {
  it("is listed and found once for each, with both names, and each has its own value", async () => {
    const { rows } = await snapkeep.execute("contents.children", { id, path: "db/" });
    const found = await snapkeep.execute("contents.search", { id, pattern: "db/*" });
    expect(rows.map(({ entry }) => entry)).toEqual(found.rows);
    expect(found.rows.map(({ partition, namespace }) => [partition, namespace])).toEqual([
      ["default", "default"],
      ["default", "team-a"],
      ["edge", "team-a"],
    ]);
    const values = await Promise.all(found.rows.map(({ keyId }) => read(keyId)));
    expect(values.map(({ value }) => value)).toEqual(["of all", "of team a", "far away"]);
  });

  it("isn't looked up without saying which, and the refusal names them", async () => {
    const asked = snapkeep.execute("contents.value", { id, key: "db/url" });
    expect(await refusal(asked)).toContain(
      "This key exists 3 times: partition default, namespace default; partition default, namespace team-a; partition edge, namespace team-a.",
    );
  });

  it("doesn't affect the results for all other keys", async () => {
    const entry = await read(idOf("plain"));
    expect(entry).toMatchObject({ keyId: idOf("plain"), value: "1" });
    expect(Object.keys(entry)).not.toContain("namespace");
    expect(await read(idOf("only"))).toMatchObject({ keyId: idOf("only"), value: "2", ...teamA });
  });

  it("is named with both in a comparison, which says that it can't compare its values", async () => {
    const started = await snapkeep.execute("comparisons.start", {
      a: { snapshotId: id },
      b: { snapshotId: later },
    });
    await waitFor("the comparison to end", async () =>
      (await snapkeep.execute("comparisons.get", started)).state === "running" ? null : true,
    );
    const { rows } = await snapkeep.execute("comparisons.differences", started);
    expect(rows.map(({ label }) => label)).toEqual(["db/url (partition default, namespace team-a)"]);
    const values = snapkeep.execute("comparisons.value", { ...started, keyId: idOf("db/url") });
    expect(await refusal(values)).toContain("Its values can't be compared.");
  });

  it("is left out of a partial restore, which says why", async () => {
    const words = partialRestoreWords(() => snapkeep, id);
    const plan = await words.plan([{ prefix: "" }]);
    expect((await words.items(plan.id)).map(({ label }) => label)).toEqual(["plain"]);
    expect(plan.notes).toEqual([
      `1 key is not included, because partial restores don't support keys that several Enterprise namespaces or partitions have: "db/url".`,
      "1 key is not included, because they are in Enterprise namespaces or partitions.",
    ]);
    const { rows } = await snapkeep.execute("contents.search", { id, pattern: "db/url" });
    expect((await words.plan([{ keyId: rows[1]?.keyId ?? "" }])).outcomeText).toContain(
      "Partial restores don't support such keys.",
    );
  });
});
