import { expect, it } from "vitest";
import { listVisibleColumns } from "./columns.ts";

const labels = (...asked: Parameters<typeof listVisibleColumns>) =>
  listVisibleColumns(...asked).map(({ label }) => label);

it("staleness and the leader stay at any width, even if a browser has stored that they are hidden", () => {
  expect(labels({ leader: false, lastContact: false }, 1)).toEqual([
    "State",
    "Taken",
    "Datacenter",
    "Staleness",
    "Leader",
  ]);
});

it("the raft index is shown only on request, and then at any width", () => {
  expect(labels({}, 3_000)).not.toContain("Raft index");
  expect(labels({ raftIndex: true }, 1)).toContain("Raft index");
});
