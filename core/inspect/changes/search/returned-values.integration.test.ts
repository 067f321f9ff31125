import { expect, it } from "vitest";
import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { askConsul } from "#testing/consul-http.ts";
import {
  alerts,
  call,
  channel,
  check,
  checkTwice,
  consul,
  counts,
  fill,
  first,
  letClockTick,
  prepareLossFixture,
  proxy,
  remove,
  restore,
  save,
  secondLook,
  snapkeep,
  stored,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { partialRestoreWords, writeKeys } from "#testing/fixtures/partial-restore-fixture.ts";
import { restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { clusterId } from "#testing/runtime.ts";

prepareLossFixture();

const folder = "payments/limits/";
const readPage = () => snapkeep.execute("datacenters.get", { clusterId, datacenter: "dc1" });
const write = (value: string, count = 20, prefix = folder) =>
  writeKeys(
    consul.target(),
    Array.from({ length: count }, (_, at) => ({ key: `${prefix}${at}`, value })),
  );

/** Runs the deletion check, and the snapshot that it asks for. */
async function compare() {
  await check();
  await snapkeep.runtime.checkRemovals();
  await snapkeep.waitForSnapshot((await snapkeep.listRows())[0]?.id ?? "");
  return (await check()).losses;
}

async function loseToDefaults(count = 20) {
  await remove(folder);
  await checkTwice();
  await write("default", count);
  return (await compare())[0];
}

it("keeps a loss open over an application's defaults, and leads to their differences", async () => {
  const usual = await channel("usual");
  await remove(folder);
  await checkTwice();
  await usual();
  await write("default");
  expect((await check()).losses).toMatchObject([{ parts: [{ count: 20, existsAgain: "uncompared" }] }]);
  expect((await readPage()).verdict).toMatchObject({ kind: "loss", actions: [{ kind: "take" }, {}, {}] });

  expect(await compare()).toMatchObject([
    { severity: "warning", selections: [], parts: [{ count: 20, existsAgain: "rewritten" }] },
  ]);
  expect(await readPage()).toMatchObject({
    now: { title: "20 keys exist again with other values" },
    verdict: {
      tone: "warning",
      headline: "dc1 lost payments/limits/: 20 keys exist again with other values",
      actions: [
        { kind: "link", href: `/comparisons?a=${first}&b=live&pattern=payments%2Flimits%2F` },
        { kind: "intended", count: 20 },
      ],
    },
  });
  expect([await usual(), await alerts()]).toMatchObject([
    [],
    [{ detail: expect.stringMatching(/^20 keys exist again with other values/) }],
  ]);
  const snapshotCount = (await snapkeep.listRows()).length;
  await compare();
  expect(await snapkeep.listRows()).toHaveLength(snapshotCount);

  await fill(folder, 20);
  await take();
  expect(await usual()).toMatchObject([{ type: "alarm.resolved", detail: "The records are back." }]);
});

it("restores only the absent keys with its button, and keeps the rest in the status for three days", async () => {
  await remove(folder);
  await checkTwice();
  await write("default", 3);
  await take();
  const [loss] = (await check()).losses;
  expect((await readPage()).verdict).toMatchObject({
    sentence: expect.stringContaining("3 keys exist again with other values."),
    actions: [{ label: "Restore 17 keys…" }, { label: "Review differences…" }, { kind: "intended" }],
  });
  expect(await restore(loss)).toBe(17);
  expect((await askConsul(consul.target(), "GET", `/v1/kv/${folder}0?raw`)).text).toBe("default");
  expect((await check()).losses).toMatchObject([{ count: 3, severity: "warning", leads: true }]);
  expect([(await readPage()).verdict.kind, await alerts()]).toEqual(["loss", []]);
  await take(3 * dayMs);
  expect((await check()).losses).toMatchObject([{ count: 3, severity: "notice", leads: false }]);
});

it.each([
  ["after the deletion check", check],
  ["before it", async () => undefined],
])("sends a loss of 12 keys, of which an application has written three %s", async (_, look) => {
  const usual = await channel("usual");
  await fill("billing/", 12);
  await take(8 * dayMs);
  await take(8 * dayMs);
  await remove("billing/");
  await look();
  await write("default", 3, "billing/");
  await compare();
  expect((await secondLook()).losses).toMatchObject([{ severity: "warning", isConfirmed: true, count: 12 }]);
  expect((await readPage()).verdict.sentence).toContain("3 keys exist again with other values.");
  expect(await usual()).toMatchObject([{ type: "alarm.raised", severity: "warning" }]);
});

it.each([
  ["after the deletion check", check],
  ["before it", async () => undefined],
])("keeps defaults from %s in the status if the rest is restored at once", async (_, look) => {
  const usual = await channel("usual");
  await remove(folder);
  await look();
  await write("default", 3);
  expect(await restore((await check()).losses[0])).toBe(17);
  await compare();
  await checkTwice();
  expect([(await readPage()).verdict.headline, await usual()]).toEqual([
    "dc1 lost 3 keys in payments/limits/: 3 keys exist again with other values",
    [],
  ]);
});

it.each([
  { when: "before", hasKeys: true },
  { when: "after", hasKeys: false },
])("knows whether a slow snapshot from $when the deletion lacks the keys", async ({ hasKeys }) => {
  if (!hasKeys) await remove(folder);
  const held = await proxy.hold("answer", { path: "/v1/snapshot", times: 1 });
  const taking = take();
  await held.reached;
  await remove(folder);
  expect(await counts()).toEqual([20]);
  held.release();
  const slowId = await taking;
  const [loss] = (await check(0)).losses;
  expect(loss?.missingIn?.snapshotId).toBe(hasKeys ? undefined : slowId);

  await write("default");
  expect(await counts(1_000)).toEqual([20]);
});

it("stays large while a wiped datacenter has defaults", async () => {
  await take(4 * hourMs);
  await remove("app/");
  await checkTwice();
  await write("default", 100, "app/");
  expect(await compare()).toMatchObject([{ count: 100, severity: "critical" }]);
  expect(await alerts()).toMatchObject([{ title: "dc1 in default has lost 100 of 180 keys." }]);
});

it("ends when Snapkeep restores the values, and reopens with the undo", async () => {
  const loss = await loseToDefaults();
  const { plan, apply, undo } = partialRestoreWords(() => snapkeep, first);
  const { id } = await plan([{ prefix: folder }]);
  await apply(id);
  expect(await counts()).toEqual([]);
  await take();
  await check();
  await undo(id);
  expect(await compare()).toMatchObject([{ id: loss?.id, parts: [{ count: 20, existsAgain: "rewritten" }] }]);
});

it("ends with a full restore of older values, but not with one of the defaults", async () => {
  await write("newer");
  await take();
  const loss = await loseToDefaults();
  const withDefaults = await take();
  letClockTick();
  await restoreWords(() => snapkeep, first).restore();
  expect(await counts()).toEqual([]);
  await restoreWords(() => snapkeep, withDefaults).restore();
  await take();
  expect((await stored()).losses).toMatchObject([{ id: loss?.id, count: 20, severity: "warning" }]);
});

it("reopens when a rollback brings the defaults back", async () => {
  const loss = await loseToDefaults();
  await take();
  letClockTick();
  const restores = restoreWords(() => snapkeep, first);
  const { id } = await restores.restore();
  expect(await counts()).toEqual([]);
  const input = { id, confirmDatacenter: "dc1", reason: "doubts" };
  await restores.ended((await snapkeep.execute("restores.returnToSafety", input)).id);
  await take();
  expect((await stored()).losses).toMatchObject([{ id: loss?.id, count: 20, severity: "warning" }]);
});

it("ends when it is marked as intended", async () => {
  const loss = await loseToDefaults();
  await snapkeep.execute("losses.markIntended", { id: loss?.id ?? "", count: 20, reason: "New limits" });
  await take();
  expect(await counts()).toEqual([]);
});

it.each([
  [3, "warning"],
  [9, "notice"],
])(
  "if %i of 12 keys are written with their old values before the second look, the rest is a %s",
  async (count, severity) => {
    await fill("billing/", 12);
    await take(8 * dayMs);
    await take(8 * dayMs);
    await remove("billing/");
    await check();
    await fill("billing/", count);
    await take();
    await compare();
    await secondLook();
    expect((await readPage()).verdict.kind === "loss" ? "warning" : "notice").toBe(severity);
  },
);

it("reports defaults in the folder around one whose deletion was marked as intended", async () => {
  await Promise.all([fill("pay/old/", 12), fill("pay/", 20)]);
  await take(8 * dayMs);
  await take(8 * dayMs);
  await remove("pay/old/");
  await snapkeep.execute("losses.markIntended", {
    id: (await check()).losses[0]?.id ?? "",
    reason: "retired",
  });
  await remove("pay/");
  await write("default", 20, "pay/");
  await take();
  expect(await counts()).toEqual([20]);
});

it("reports the deletion of the other values as a loss of its own", async () => {
  const loss = await loseToDefaults();
  const latestId = await take();
  await remove(folder);
  const [later, earlier] = (await checkTwice()).losses;
  expect([later?.snapshot?.snapshotId, earlier?.id]).toEqual([latestId, loss?.id]);
  await restore(later);
  expect(await compare()).toMatchObject([{ id: loss?.id, parts: [{ existsAgain: "rewritten" }] }]);
});

it.each<[string, number[], { before?: () => Promise<unknown>; after?: () => Promise<unknown> }]>([
  ["ordinary keys", [20], {}],
  ["keys that changed in one interval", [20], { before: () => take().then(() => write("1")) }],
  [
    "keys that changed in both intervals, but not since their return",
    [20],
    {
      async before() {
        await write("1");
        await take();
        await write("2");
      },
    },
  ],
  [
    "keys whose deploy a partial restore has undone",
    [20],
    {
      async before() {
        await write("bad");
        await take();
        const { plan, apply } = partialRestoreWords(() => snapkeep, first);
        await apply((await plan([{ prefix: folder }])).id);
      },
    },
  ],
  [
    "keys whose deploy a full restore has undone",
    [20],
    {
      async before() {
        await write("bad");
        await take();
        letClockTick();
        await restoreWords(() => snapkeep, first).restore();
      },
    },
  ],
  ["Vault's storage", [], { before: () => call("PUT", "kv/payments/core/keyring", "x") }],
  [
    "a key that is a lock now",
    [19],
    {
      async after() {
        const { ID } = await call<{ ID: string }>("PUT", "session/create", {});
        await call("PUT", `kv/${folder}0?acquire=${ID}`, "held");
      },
    },
  ],
])("compares or accepts the names of %s", async (_, left, { before, after }) => {
  await before?.();
  await take();
  await remove(folder);
  await checkTwice();
  await write("other");
  await after?.();
  expect((await compare()).map(({ count }) => count)).toEqual(left);
});

it.each([
  ["the deletion check catches", check],
  ["a snapshot catches", () => take(minuteMs)],
  ["nothing catches", async () => undefined],
])("shows 20 changed values, and sends nothing, if %s a nightly sync", async (_, look) => {
  const usual = await channel("usual", { leastSeverity: "notice" });
  await remove("payments/routes/");
  await look();
  await Promise.all([fill("payments/routes/eu/", 30), fill("payments/routes/us/", 30)]);
  await write("new", 20, "payments/routes/eu/");
  await compare();
  await take();
  await checkTwice();
  expect([(await readPage()).verdict.kind, await counts(), await usual()]).toEqual(["loss", [20], []]);
});

it.each([
  ["no value", 0, check],
  ["three values", 3, check],
  ["three values between two checks", 3, async () => undefined],
])("neither shows nor sends a sync that changes %s", async (_, count, look) => {
  const usual = await channel("usual");
  await remove(folder);
  await look();
  await fill(folder, 20);
  if (count > 0) await write("new", count);
  await compare();
  await take();
  await checkTwice();
  expect([(await readPage()).verdict.kind === "loss", await usual()]).toEqual([false, []]);
  const { content } = await snapkeep.execute("evidence.report", { from: "2027-03-01", format: "json" });
  expect(JSON.parse(content).losses).toEqual([]);
});

it("takes a sync for an ordinary change from its second night on", async () => {
  await remove(folder);
  await fill(folder, 20);
  await take();
  await remove(folder);
  await write("new");
  await take(dayMs);
  expect(await counts()).toEqual([]);
});

it.each([
  ["stay in a loss until they change again", check, [20]],
  ["start no loss", async () => undefined, []],
])("keys that may be heartbeats %s", async (_, look, left) => {
  for (const value of ["1", "2"]) await write(value).then(() => take());
  await remove(folder);
  await look();
  await write("3");
  await take();
  await write("3");
  await take();
  expect(await counts()).toEqual(left);
  await write("4");
  await take();
  expect(await counts()).toEqual([]);
});

it.each([
  [3, [{ count: 3, severity: "critical" }]],
  [2, []],
])("judges %i other values among the five recreated keys of a watched folder", async (count, losses) => {
  await save({ watchedFolders: ["billing/"] });
  await fill("billing/", 5);
  await take();
  await remove("billing/");
  await fill("billing/", 5);
  await write("default", count, "billing/");
  await take();
  expect((await check()).losses).toMatchObject(losses);
});

it("takes a snapshot for a recreated key beside deleted ones, but only one in 15 minutes", async () => {
  const countSnapshots = async () => (await snapkeep.listRows()).length;
  await remove("app/99");
  await compare();
  expect([await countSnapshots(), (await stored()).check.state]).toEqual([1, "checked"]);

  await remove(folder);
  await write("default", 11);
  expect((await check()).check.state).toBe("waiting");
  expect(await compare()).toMatchObject([{ count: 20, severity: "warning" }, { count: 1 }]);
  await secondLook();

  const snapshotCount = await countSnapshots();
  await remove("payments/routes/eu/");
  await write("default", 28, "payments/routes/eu/");
  await compare();
  expect([await countSnapshots(), (await stored()).check.state]).toEqual([snapshotCount, "waiting"]);
  await check(15 * minuteMs);
  expect((await compare()).map(({ count }) => count)).toContain(30);
});

it("offers no mark while it waits for the values of recreated keys", async () => {
  await remove(folder);
  await write("default", 3);
  await check();
  expect((await readPage()).verdict).toMatchObject({
    sentence: expect.stringContaining("Keys beside the deleted ones were recreated"),
    actions: [{ label: "Restore 17 keys…" }, { kind: "take" }],
  });
});
