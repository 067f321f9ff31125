import { expect, it } from "vitest";
import { loadIndexOutline } from "#core/engine/archive/changes/index.ts";
import { openContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import {
  createTestIndexSource,
  createTestRecord,
  makeIndex,
  testFacts,
} from "#testing/data/contents-index.ts";
import { checkDeletedTokens } from "./deleted-tokens-check.ts";

type Records = ReturnType<typeof createTestRecord>[];

const facts = { ...testFacts, inspection: { loadFaults: [] } };
const token = (AccessorID: string, fields: Record<string, string> = {}) =>
  createTestRecord("acl-token", AccessorID, { AccessorID, ...fields });
const bootstrapped = [token("anonymous"), token("bootstrap")];
const inUse = [...bootstrapped, token("web")];

async function linesOf(snapshot: Records, live: Records) {
  const outline = (records: Records) =>
    openContentsIndex(createTestIndexSource(makeIndex(records, { facts }))).then(loadIndexOutline);
  return checkDeletedTokens({
    snapshot: await outline(snapshot),
    live: await outline(live),
    administrators: [{ accessorId: "z-admin" }],
    nowMs: Date.parse("2027-01-01T00:00:00Z"),
  });
}

it.each<[number, string, Records, Records]>([
  [1, "a token was deleted", [token("old")], inUse],
  [1, "it expires later", [token("old", { ExpirationTime: "2027-01-02T00:00:00Z" })], inUse],
  [0, "it still exists", [token("web")], inUse],
  [0, "it has expired", [token("old", { ExpirationTime: "2026-12-31T00:00:00Z" })], inUse],
  [0, "a login has issued it", [token("old", { AuthMethod: "kubernetes" })], inUse],
  [0, "the servers are empty", [token("old")], bootstrapped],
  [0, "the target has no ACLs", [token("old")], [createTestRecord("prepared-query", "db", {})]],
])("has %i warnings if %s", async (count, _, snapshot, live) => {
  expect(await linesOf(snapshot, live)).toHaveLength(count);
});

it("names the first tokens, and management tokens before all others", async () => {
  const deleted = [...bootstrapped, ...[..."abcdef"].map((id) => token(id))];
  expect(await linesOf([...deleted, token("z-admin", { Description: "contractor" })], inUse)).toMatchObject([
    {
      title: "7 deleted ACL tokens become valid again",
      detail: expect.stringContaining(": management token contractor (z-admin), a, b, c, d and 2 more."),
    },
  ]);
});

it("doesn't call the tokens of another cluster deleted", async () => {
  expect(await linesOf([token("anonymous"), token("theirs")], inUse)).toMatchObject([
    { title: "1 ACL token from the snapshot will be valid in the target" },
  ]);
});
