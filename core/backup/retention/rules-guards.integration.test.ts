import { describe, expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import { ago, daysAgo, dc1, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures, type RetentionFixture } from "#testing/fixtures/retention-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { noRules } from "./names.ts";
import type { RetentionRecord } from "./store.ts";

type Change = Partial<RetentionRecord>;
const newFixture = prepareRetentionFixtures();
const input = { ...noRules, last: 5, clusterId: "c", datacenter: null, enabled: true };

/** The cluster `c` has the rules `g`, which keep five snapshots. */
async function fixtureWith(...more: Change[]) {
  const fixture = await newFixture();
  await fixture.addCluster("c");
  for (const rules of [...more, {}]) await fixture.putRules({ last: 5, ...rules });
  return fixture;
}
const save = (r: RetentionFixture, change: Change) =>
  r.retention.save({ ...input, ...change }, "ada", r.db.prisma);
const manage = (r: RetentionFixture) => r.managed.markAsManaged("settings.yaml", ["g"]);

describe("saving rules", () => {
  it.each<[string, Step<RetentionFixture>, string]>([
    ["rules that keep nothing", (r) => save(r, { last: 0 }), "invalid_input"],
    ["an unknown time zone", (r) => save(r, { timeZone: "Nowhere" }), "invalid_input"],
    ["rules that no longer exist", (r) => r.retention.requireRetention("h"), "not_found"],
    ["an unknown cluster", (r) => save(r, { clusterId: "d" }), "not_found"],
    ["a change of managed rules", (r) => Promise.all([manage(r), save(r, { last: 1 })]), "conflict"],
    [
      "the removal of managed rules",
      (r) => Promise.all([manage(r), r.retention.remove("g", r.db.prisma)]),
      "conflict",
    ],
  ])("refuses %s", async (_, change, code) => {
    const fixture = await fixtureWith();
    const before = await fixture.store.list();
    expect(await refusal(Promise.resolve(change(fixture)))).toMatch(code);
    expect(await fixture.store.list()).toEqual(before);
  });

  it.each<[string, Change, Date]>([
    ["a change", { last: 1 }, ago(-hourMs)],
    ["turning them off, even without a rule", { last: 0, enabled: false }, ago(-hourMs)],
    ["new rules of a datacenter", dc1, ago(-hourMs)],
    ["the last change, if the same are saved again", {}, new Date(daysAgo(400).getTime() + hourMs)],
  ])("delays deletions until an hour after %s", async (_, change, begin) => {
    const fixture = await fixtureWith();
    const { after } = await save(fixture, change);
    expect(
      fixture.retention.computeGracePeriodEnd(await fixture.retention.requireRetention(after.id)),
    ).toEqual(begin);
  });

  it("delays deletions by an hour also if the clock was behind, and is corrected", async () => {
    const fixture = await fixtureWith();
    fixture.setClock(-9 * hourMs);
    await save(fixture, { last: 1 });
    fixture.setClock(0);
    expect(fixture.retention.computeGracePeriodEnd(await fixture.retention.requireRetention("g"))).toEqual(
      ago(-hourMs),
    );
  });

  it.each<[string, Change, Date]>([
    ["one of its datacenters", dc1, ago(-hourMs)],
    ["another cluster's datacenter", { ...dc1, clusterId: "b" }, new Date(daysAgo(400).getTime() + hourMs)],
  ])("sets the grace period of a cluster's rules when %s loses its own", async (_, scope, begin) => {
    const { retention, db } = await fixtureWith({ id: "h", ...scope });
    await retention.remove("h", db.prisma);
    expect(retention.computeGracePeriodEnd(await retention.requireRetention("g"))).toEqual(begin);
  });

  it("changes no rules of another cluster or datacenter", async () => {
    const fixture = await fixtureWith({ id: "a", clusterId: "b" }, { id: "b", ...dc1 });
    await save(fixture, { last: 1 });
    expect((await fixture.store.list()).map(({ id, last }) => `${id} ${last}`)).toEqual([
      "a 5",
      "g 1",
      "b 5",
    ]);
  });
});

it.each<[string, Change[], string | null, string | null]>([
  ["a datacenter are its own", [{ id: "h", ...dc1 }], "dc1", "h"],
  ["a datacenter without its own are the cluster's", [{ id: "h", ...dc1 }], "dc2", "g"],
  ["a datacenter are none if its own are off", [{ id: "h", ...dc1, enabled: false }], "dc1", null],
  ["a cluster are not those of another one", [{ id: "h", clusterId: "b" }], null, "g"],
])("the rules of %s", async (_, more, datacenter, id) => {
  const { retention } = await fixtureWith(...more);
  expect((await retention.findEffectiveRules({ clusterId: "c", datacenter }))?.id ?? null).toBe(id);
});

it("the rules of a datacenter don't count as those of its cluster", async () => {
  const { retention } = await fixtureWith({ id: "h", clusterId: "b", datacenter: "dc1" });
  expect(await retention.findEffectiveRules({ clusterId: "b", datacenter: null })).toBeNull();
});
