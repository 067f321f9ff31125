import { describe, expect, it } from "vitest";
import { type TestRecord, writeArchive } from "#testing/data/archive-writer.ts";
import { configEntry } from "#testing/data/record-samples.ts";
import { compareArchives } from "./compare-archives.ts";
import type { Difference, ReplicatingDatacenter } from "./contract.ts";

const at = { CreateIndex: 1, ModifyIndex: 2 };
const token = (id: string, more: object = {}): TestRecord => ({
  type: 17,
  value: { AccessorID: id, SecretID: `secret of ${id}`, ...at, ...more },
});
const since: readonly TestRecord[] = [
  token("global"),
  token("local", { Local: true }),
  token(""),
  { type: 19, value: { ID: "p", Name: "p", ...at } },
  { type: 23, value: { ID: "r", Name: "r", ...at } },
  { type: 25, value: { ID: "b", AuthMethod: "jwt", ...at } },
  configEntry("service-defaults", { Name: "web", ...at }),
  configEntry("exported-services", { Name: "default", ...at }),
  { type: 7, value: { ID: "q", Name: "q", ...at } },
];

/** The types of differences attributed to the primary datacenter. */
async function replicated(primary: ReplicatingDatacenter | null, records = since): Promise<string[]> {
  const told: string[] = [];
  const onDifference = (one: Difference) => {
    if (one.kind !== "kv" && one.byConsul?.act === "replicated") told.push(`${one.kind} ${one.identity}`);
  };
  const open = (all: readonly TestRecord[]) => () =>
    (async function* () {
      yield writeArchive({ records: all });
    })();
  const { summary } = await compareArchives(open([]), open(records), { onDifference, primary });
  expect(summary?.total).toMatchObject({ added: records.length, replicated: told.length });
  return told;
}

describe("records replicated from a primary datacenter", () => {
  it("are global tokens, policies, roles and config entries, and nothing that is the datacenter's own", async () => {
    expect(await replicated({ datacenter: "dc1", acls: "tokens" })).toEqual([
      "acl-token global",
      "acl-policy p",
      "acl-role r",
      "config-entry service-defaults/web",
    ]);
  });

  it("include tokens and other ACL records only if their replication is on", async () => {
    expect(await replicated({ datacenter: "dc1", acls: "policies" })).toEqual([
      "acl-policy p",
      "acl-role r",
      "config-entry service-defaults/web",
    ]);
    expect(await replicated({ datacenter: "dc1", acls: "none" })).toEqual([
      "config-entry service-defaults/web",
    ]);
  });

  it("don't exist if there is no primary", async () => {
    expect(await replicated(null)).toEqual([]);
  });
});
