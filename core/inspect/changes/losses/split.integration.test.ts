import { expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import {
  alerts,
  call,
  check,
  checkTwice,
  counts,
  fill,
  letClockTick,
  prepareLossFixture,
  remove,
  restore,
  snapkeep,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { clusterId } from "#testing/runtime.ts";

prepareLossFixture();

const billing = "config/prod/billing/";
const orders = "config/prod/orders/";
const readStatus = async () =>
  (await snapkeep.execute("datacenters.get", { clusterId, datacenter: "dc1" })).verdict;
const mark = (id: string | undefined, choice: object) =>
  snapkeep.execute("losses.markIntended", { id: id ?? "", reason: "retired", ...choice });

async function loseTwoTeams(): Promise<string> {
  await Promise.all([fill(billing, 12), fill(orders, 12), fill("config/prod/search/", 12)]);
  await take(8 * dayMs);
  const snapshotId = await take(8 * dayMs);
  await remove(billing);
  await remove(orders);
  return snapshotId;
}

it.each([
  ["before any snapshot", check],
  ["after its second look", checkTwice],
])("names both teams' folders, and keeps one in the loss if the other is marked %s", async (_, look) => {
  await loseTwoTeams();
  const [loss] = (await look()).losses;
  expect(await readStatus()).toMatchObject({
    headline: `dc1 lost 24 keys in ${billing} and ${orders}`,
    actions: [{}, { choices: [billing, orders].map((path) => ({ path, what: "12 keys" })) }],
  });
  await mark(loss?.id, { count: 24, paths: [orders] });
  expect((await readStatus()).headline).toBe(`dc1 lost ${billing}`);
  expect(await refusal(mark(loss?.id, { paths: [orders] }))).toContain(`nothing under "${orders}"`);

  const { losses } = await checkTwice();
  expect(losses).toMatchObject([{ id: loss?.id, count: 12, severity: "warning" }]);
  expect(await alerts()).toMatchObject([{ title: "dc1 in default is missing 12 keys." }]);
  expect(await restore(losses[0])).toBe(12);
  await take();
  expect(await counts()).toEqual([]);
  const { datacenters } = await snapkeep.execute("losses.list", { ended: true });
  expect(datacenters[0]?.losses.map(({ folder, intended }) => [folder, intended?.reason]).sort()).toEqual([
    [billing, undefined],
    [orders, "retired"],
  ]);
});

it("keeps a few keys of another team in the status if the large folder is marked before the second look", async () => {
  await Promise.all([fill(billing, 8), fill(orders, 12), fill("config/prod/search/", 12)]);
  await take(8 * dayMs);
  await take(8 * dayMs);
  await remove(billing);
  await remove(orders);
  await mark((await check()).losses[0]?.id, { paths: [orders] });
  await checkTwice();
  expect([(await readStatus()).headline, await alerts()]).toEqual([`dc1 lost ${billing}`, []]);
});

it("offers the subfolders and the loose keys of a folder that is gone as a whole", async () => {
  await Promise.all([fill(billing, 12), fill(orders, 12), fill("config/prod/", 5)]);
  await take(8 * dayMs);
  await take(8 * dayMs);
  await remove("config/prod/");
  const [loss] = (await checkTwice()).losses;
  const teams = [billing, orders].map((path) => ({ path, isLoose: false, what: "12 keys" }));
  expect(await readStatus()).toMatchObject({
    headline: "dc1 lost config/prod/",
    actions: [{}, { choices: [...teams, { path: "config/prod/", isLoose: true, what: "5 keys" }] }],
  });
  await mark(loss?.id, { looseKeysIn: ["config/prod/"] });
  expect((await readStatus()).actions[1]).toMatchObject({ count: 24, choices: teams });
  await mark(loss?.id, { paths: [orders] });
  expect(await readStatus()).toMatchObject({
    headline: `dc1 lost ${billing}`,
    actions: [{}, { choices: [] }],
  });
});

it("marks a record type apart from the keys, and refuses a plan from before the mark", async () => {
  await call("PUT", "config", { Kind: "service-defaults", Name: "cart", Protocol: "http" });
  const { plan, apply } = partialRestoreWords(() => snapkeep, await loseTwoTeams());
  await call("DELETE", "config/service-defaults/cart");
  const [loss] = (await checkTwice()).losses;
  const { id } = await plan(loss?.selections ?? []);
  letClockTick();
  await mark(loss?.id, { kinds: ["config-entry"] });
  expect(await refusal(apply(id))).toContain("Create a new plan");
  expect(await counts()).toEqual([24]);
  await mark(loss?.id, { paths: [billing, orders] });
  await take();
  expect([await counts(), await alerts()]).toEqual([[], []]);
});

it.each([
  ["app/", { count: 20, severity: "warning" }],
  ["payments/limits/", { count: 100, severity: "critical" }],
])("a large loss is judged by its rest once %s is marked", async (path, rest) => {
  await take(4 * hourMs);
  await remove("app/");
  await remove("payments/limits/");
  const [loss] = (await checkTwice()).losses;
  await mark(loss?.id, { paths: [path] });
  await take();
  const { losses } = await check();
  expect(losses).toMatchObject([{ id: loss?.id, ...rest }]);
  await restore(losses[0]);
  await take();
  expect(await counts()).toEqual([]);
});
