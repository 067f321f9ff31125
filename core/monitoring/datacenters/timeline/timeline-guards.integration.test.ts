import { expect, it } from "vitest";
import { daysAgo, dc1 } from "#testing/fixtures/deletion-fixture.ts";
import { prepareHistoryFixtures } from "#testing/fixtures/history-fixture.ts";
import { createDatacenterStore } from "../store.ts";

const newFixture = prepareHistoryFixtures();
const period = { from: daysAgo(40), until: null };

it.each([
  ["its datacenter", true, {}],
  ["another datacenter", false, { datacenter: "dc2" }],
  ["a datacenter with the same name in another cluster", false, { clusterId: "other" }],
])("a timeline shows what happened in %s: %s", async (_, isShown, scope) => {
  const fixture = await newFixture();
  await fixture.addSnapshots({ s: scope });
  await fixture.addSummary(scope);
  await fixture.addAlert(scope);
  await fixture.addDrill(scope);
  await fixture.addRestore(scope);
  await fixture.addPartialRestore(scope);

  const store = createDatacenterStore(fixture.db);
  for (const list of [
    "listSnapshots",
    "listChangeSummaries",
    "listAlerts",
    "listDrills",
    "listRestores",
    "listPartialRestores",
  ] as const)
    expect(await store[list](dc1, period, 10), list).toHaveLength(Number(isShown));
  expect(await store.countSnapshots(dc1, period)).toBe(Number(isShown));
  expect((await store.findNextChangeSummary(dc1, period.from)) !== null).toBe(isShown);
});

it("a timeline neither shows nor counts what was cancelled", async () => {
  const fixture = await newFixture();
  await fixture.addSnapshots({ s: { state: "cancelled" } });
  await fixture.addDrill({ state: "cancelled" });

  const store = createDatacenterStore(fixture.db);
  expect(await store.listSnapshots(dc1, period, 10)).toEqual([]);
  expect(await store.countSnapshots(dc1, period)).toBe(0);
  expect(await store.listDrills(dc1, period, 10)).toEqual([]);
});
