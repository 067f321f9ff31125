import { expect, it } from "vitest";
import type { CatalogNode, LiveMember } from "./consul-nodes.ts";
import { matchStaleNodes } from "./stale-nodes.ts";

const listed = (more: Partial<CatalogNode> = {}): CatalogNode => ({
  ID: "old",
  Node: "web-1",
  Address: "10.0.0.1",
  ModifyIndex: 7,
  ...more,
});
const member = (more: Partial<LiveMember> = {}): LiveMember => ({
  name: "web-1",
  id: "new",
  address: "10.0.0.2",
  isAlive: true,
  isServer: false,
  segment: "",
  ...more,
});
const replaced = { ...member(), oldId: "old", oldAddress: "10.0.0.1", hasServiceAddress: false };

it.each([
  ["with another ID and address", listed(), member(), 1],
  ["with another ID at the same address", listed(), member({ address: "10.0.0.1" }), 1],
  ["with the same ID at another address", listed(), member({ id: "old" }), 1],
  ["whose name differs in case", listed({ Node: "WEB-1" }), member(), 1],
  ["with the same ID and address", listed(), member({ id: "old", address: "10.0.0.1" }), 0],
  ["without an ID", listed({ ID: "" }), member(), 0],
  ["that is external", listed({ Node: "billing" }), member(), 0],
  ["whose member has failed", listed(), member({ isAlive: false }), 0],
])("decides whether to repair a node %s", (_, node, live, count) => {
  expect(matchStaleNodes([node], [live], [])).toHaveLength(count);
});

it("without the members, a node counts only while the catalog has the ID from the archive", () => {
  expect(matchStaleNodes([listed()], null, [replaced])).toEqual([{ listed: listed(), live: replaced }]);
  expect(matchStaleNodes([listed({ ID: "even newer" })], null, [replaced])).toEqual([]);
});
