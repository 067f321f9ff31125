import { expect, it } from "vitest";
import { openContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import {
  createTestIndexSource,
  createTestRecord,
  makeIndex,
  testFacts,
} from "#testing/data/contents-index.ts";
import { createSnapshotInventory } from "../losses/inventory.ts";
import { describeLostCounts } from "../losses/loss-text.ts";
import { findStillMissing, mergeMissing } from "../losses/missing.ts";
import { findFallsHiddenByPeers } from "./large.ts";
import { findCountDecreases } from "./shortfalls.ts";

function indexWith(own: number, imported: number) {
  const instances = (count: number, qualifier: string) =>
    [...Array(count).keys()].map((at) =>
      createTestRecord("service", `${qualifier}n/web-${at}`, { Node: "n", Service: { Service: "web" } }),
    );
  const facts = { ...testFacts, inspection: { loadFaults: [] } };
  return openContentsIndex(
    createTestIndexSource(
      makeIndex([...instances(own, ""), ...instances(imported, "[peer=eu] ")], { facts }),
    ),
  );
}

it.each([
  [20, 0, []],
  [5, 50, [{ count: 15, of: 20 }]],
  [5, 0, [{ count: 15, of: 20 }]],
  [5, 90, [{ count: 15, of: 20 }]],
])(
  "counts only own instances as missing, if %d of 20 own and %d of a peer's 50 are left",
  async (own, imported, expected) => {
    const inventory = createSnapshotInventory(await indexWith(own, imported));
    expect(await findCountDecreases(await indexWith(20, 50), { inventory, primary: null })).toMatchObject(
      expected,
    );
  },
);

it.each([
  [5, 50, 70, "15 of 20 service instances"],
  [5, 0, 70, "15 of 20 service instances"],
  [5, 90, 70, "15 of 20 service instances"],
  [20, 0, 70, ""],
  [5, 50, 55, ""],
])(
  "with %d own and %d imported instances left of usually %d, the large loss is %j",
  async (own, imported, usual, words) => {
    const taken = { id: "", takenAt: new Date(0), seenAt: new Date(0) };
    const observation = {
      base: { ...taken, index: await indexWith(20, 50), counts: { services: 70 } },
      snapshot: { ...taken, index: await indexWith(own, imported) },
      counts: { services: own + imported },
      percent: 50,
    };
    expect(describeLostCounts(await findFallsHiddenByPeers(observation, { services: usual }))).toBe(words);
  },
);

it.each([
  ["includes peers, as in 1.1", {}, 0],
  ["leaves out peers", { isOwn: true } as const, 1],
])("a stored shortfall that %s is counted again in the same way", async (_, marks, left) => {
  const shortfalls = [{ kind: "service" as const, count: 60, of: 70, names: [], ...marks }];
  const inventory = createSnapshotInventory(await indexWith(20, 50));
  expect((await findStillMissing({ ...mergeMissing(), shortfalls }, inventory)).left.shortfalls).toHaveLength(
    left,
  );
});
