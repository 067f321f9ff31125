import { expect, it } from "vitest";
import { endingOf, type Survival } from "./ending.ts";
import { withEarlier } from "./standing.ts";

const snapshot = (id: string, raftIndex: number) => ({
  id,
  takenAt: "",
  raftIndex,
  serverIds: [],
  takenFrom: "http://b",
});
const outage = {
  serverIds: ["a", "b", "c", "d", "e"],
  survivors: [
    { id: "a", httpAddress: "http://a", index: 90 },
    { id: "b", httpAddress: "http://b", index: null },
    { id: "c", httpAddress: "http://c", index: 100 },
  ],
};

it.each<[string, Partial<Survival>, number[], string | null]>([
  ["a majority is back", { oldIds: ["a", "d", "e"] }, [110], null],
  ["it is back with older disks", { oldIds: ["a", "d", "e"], hasLowerIndex: true }, [], "behind good"],
  ["the survivor was behind", { oldIds: ["a"] }, [], "behind good"],
  ["one of two was current", { oldIds: ["a", "c"] }, [], null],
  ["the index of one is unknown", { oldIds: ["a", "b"] }, [], "maybe_behind good"],
  ["its stale snapshot is behind", { oldIds: ["a", "b"] }, [99], "behind good"],
  ["its stale snapshot is current", { oldIds: ["a", "b"] }, [110], null],
  ["the server of the newest snapshot was left out", { oldIds: ["c"] }, [110], "behind stale"],
  ["the survivor was never seen", { oldIds: ["d"] }, [], "maybe_behind good"],
  ["all servers are new", { oldIds: [] }, [101], "new_servers stale"],
  ["they are new, and the stale snapshot adds nothing", { oldIds: [] }, [100], null],
])("decides what an outage offers if %s", (_, survival, staleIndexes, offer) => {
  const snapshots = {
    good: snapshot("good", 100),
    stale: staleIndexes.map((index) => snapshot("stale", index)),
  };
  const ending = endingOf(outage, { oldIds: [], hasLowerIndex: false, ...survival }, snapshots, "1.21.4");
  expect(ending && `${ending.offer} ${ending.snapshotId}`).toBe(offer);
});

it.each(["1.22.0", null])(
  "offers a comparison after a current survivor on Consul %s, which can drop config entries",
  (version) => {
    const snapshots = { good: snapshot("good", 100), stale: [] };
    expect(endingOf(outage, { oldIds: ["c"], hasLowerIndex: false }, snapshots, version)).toEqual({
      offer: "maybe_behind",
      snapshotId: "good",
    });
  },
);

it.each([null, 120])("keeps a survivor's first index if it later reports %s", (index) => {
  expect(withEarlier({ id: "a", httpAddress: null, index }, outage.survivors).index).toBe(90);
});
