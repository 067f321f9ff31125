import { expect, it } from "vitest";
import { judgeOutageEnding } from "./ending.ts";
import { mergeWithEarlierSighting } from "./survivors.ts";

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

type Story = { stale?: number[]; wasLeaderless?: boolean; version?: string | null; serverIds?: string[] };
const nothing = "nothing";

it.each<[string, string[], Story, string]>([
  ["a majority is back", ["a", "d", "e"], { stale: [110] }, nothing],
  ["a majority is back, and all of it was behind", ["a"], { serverIds: ["a"] }, "behind good at 90"],
  ["the survivor was behind", ["a"], { wasLeaderless: false }, "behind good at 90"],
  ["one of two was current", ["a", "c"], {}, nothing],
  ["the index of one is unknown", ["a", "b"], {}, "maybe_behind good at null"],
  ["its stale snapshots are behind", ["a", "b"], { stale: [99, 95] }, "behind good at 95"],
  ["its stale snapshot is current", ["a", "b"], { stale: [110] }, nothing],
  ["the server of the newest snapshot was left out", ["c"], { stale: [110] }, "behind stale at 100"],
  ["the survivor was never seen", ["d"], {}, "maybe_behind good at null"],
  ["servers were replaced out of sight", ["d"], { wasLeaderless: false }, nothing],
  ["all servers are new", [], { stale: [101] }, "new_servers stale at null"],
  ["they are new, and the stale snapshot adds nothing", [], { stale: [100] }, nothing],
  ["a current survivor has Consul 1.22", ["c"], { version: "1.22.0" }, "a remark"],
  ["its version is unknown", ["c"], { version: null }, "a remark"],
  ["it gave a newer stale snapshot", ["b"], { version: "1.22.0", stale: [110] }, "maybe_behind stale at 110"],
  [
    "another one's index is unknown",
    ["b", "d"],
    { version: "1.22.0", stale: [110] },
    "maybe_behind stale at null",
  ],
])(
  "decides what an outage offers if %s",
  (_, oldIds, { stale = [], version = "1.21.4", ...facts }, expected) => {
    const snapshots = { good: snapshot("good", 100), stale: stale.map((index) => snapshot("stale", index)) };
    const { offer, snapshotId, forkIndex, mayHaveDropped } = judgeOutageEnding(
      { ...outage, wasLeaderless: true, ...facts },
      oldIds,
      snapshots,
      version,
    );
    const withoutOffer = mayHaveDropped ? "a remark" : nothing;
    expect(offer === null ? withoutOffer : `${offer} ${snapshotId} at ${forkIndex}`).toBe(expected);
  },
);

it.each([null, 120])("keeps a survivor's first index if it later reports %s", (index) => {
  expect(mergeWithEarlierSighting({ id: "a", httpAddress: null, index }, outage.survivors).index).toBe(90);
});
