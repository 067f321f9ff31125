import { expect, it } from "vitest";
import { evaluateAccess } from "#core/platform/access/contract.ts";
import { dc1 } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import type { Comparison } from "./contract.ts";
import { createComparisonOperations, toComparisonTarget } from "./operations.ts";
import { loadSnapshotSide } from "./sides.ts";

const newFixture = prepareRetentionFixtures();
const viewer = { grants: [{ role: "viewer", ...dc1 }] };

it.each([
  ["dc1", "dc1", true],
  ["dc2", "dc1", false],
  ["dc1", "dc2", false],
])("a viewer of dc1 can start and read a comparison of %s with %s: %s", async (first, second, isAllowed) => {
  const { snapshots, addSnapshots } = await newFixture();
  await addSnapshots({ a: { datacenter: first }, b: { datacenter: second } });
  const operations = createComparisonOperations({ snapshots } as Parameters<
    typeof createComparisonOperations
  >[0]);
  const input = { a: { snapshotId: "a" }, b: { snapshotId: "b" } };
  const sides = { a: await loadSnapshotSide(snapshots, "a"), b: await loadSnapshotSide(snapshots, "b") };

  const starting = await operations["comparisons.start"].target({} as never, input);
  const reading = toComparisonTarget(sides as Comparison);
  for (const { scopes = [] } of [starting, reading])
    expect(evaluateAccess(viewer, "snapshot.read", scopes).allowed).toBe(isAllowed);
});
