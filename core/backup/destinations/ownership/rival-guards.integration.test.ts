import { expect, it } from "vitest";
import { AppError } from "#core/kernel/errors.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { inTurn, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { claimMs } from "./claims.ts";
import { createNextMarkerNumber, type DestinationMarker, readMarker, writeMarker } from "./marker.ts";
import { createOwnership } from "./ownership.ts";

type Fixture = Awaited<ReturnType<typeof openFixture>>;

const newFixture = prepareRetentionFixtures();

/** This instance has written the first marker of the disk `a`. */
async function openFixture() {
  const fixture = await newFixture();
  await fixture.addDestinations({ a: {} });
  const driver = await fixture.open("a");
  const surprises: string[] = [];
  const onSurprise = (id: string) => void surprises.push(id);
  const start = (home: string, isRehearsal = false) =>
    createOwnership({
      ...fixture,
      archives: fixture.local,
      store: fixture.copies,
      home,
      isRehearsal,
      onSurprise,
    });
  const running = { ownership: start("here") };
  const look = async (faults: Partial<typeof driver> = {}) =>
    running.ownership.refreshHoldReason(
      await fixture.destination("a"),
      { ...driver, ...faults },
      { atOnce: true },
    );
  async function marker(): Promise<DestinationMarker> {
    const found = await readMarker(driver);
    if (found === null || found === "unreadable") throw new Error("The disk has no marker.");
    return found;
  }
  await look();
  return { ...fixture, driver, surprises, running, start, look, marker };
}

const look: Step<Fixture> = (r) => r.look();
const pass =
  (ms: number): Step<Fixture> =>
  (r) =>
    r.pass(ms);
const restart =
  (home = "here"): Step<Fixture> =>
  (r) => {
    r.running.ownership = r.start(home);
  };
const rival =
  (change: Partial<DestinationMarker> = {}): Step<Fixture> =>
  async (r) => {
    const before = await r.marker();
    await writeMarker(r.driver, {
      ...before,
      number: createNextMarkerNumber(before.number),
      home: "there",
      ...change,
    });
  };
const asCopy: Step<Fixture> = (r) => r.oldDatabase.markDatabaseOutdated("copied");
const confirm: Step<Fixture> = (r) => r.setDestination("a", { heldFor: "confirmed" });
const forgetMarker: Step<Fixture> = (r) => r.setDestination("a", { marker: null });
const release: Step<Fixture> = (r) => r.db.prisma.setting.deleteMany({ where: { key: "database.old" } });
const gaveWay = inTurn(rival(), look);
const failWith = (code: AppError["code"]) => () => Promise.reject(new AppError(code, ""));
const crashBeforeWrite = inTurn<Fixture>(restart(), (r) =>
  refusal(r.look({ put: failWith("storage_failed") })),
);
const crashAfterWrite = inTurn<Fixture>(restart(), (r) =>
  refusal(r.look({ put: (...file) => r.driver.put(...file).then(failWith("storage_failed")) })),
);

it.each<[string, "deletes" | "only writes" | "waits", keepsEarlier: boolean, Step<Fixture>[]]>([
  ["it has restarted", "deletes", false, [restart()]],
  ["it crashed after writing the marker", "deletes", false, [crashAfterWrite, restart()]],

  ["it runs on a cloned host", "only writes", false, [restart("clone")]],
  ["nobody has rejected its claim", "deletes", false, [restart("clone"), look, pass(claimMs)]],
  ["a rival has taken the location", "waits", true, [rival()]],
  ["a rival only claims the location", "deletes", false, [rival({ replaces: "1" })]],
  ["it is a copy, and the original claims it", "waits", true, [asCopy, rival({ replaces: "1" })]],
  ["a rival has added the destination again", "waits", true, [rival({ destination: "b" })]],
  ["its database is older than the first marker", "only writes", true, [forgetMarker, restart()]],
  ["it gave way", "waits", true, [gaveWay]],
  ["it gave way, and claims again", "waits", true, [gaveWay, pass(hourMs)]],
  ["the rival is gone", "deletes", true, [gaveWay, pass(hourMs), look, release, pass(claimMs)]],
  ["an administrator has chosen it", "deletes", true, [gaveWay, confirm]],
])("if %s, an instance %s, and keeps earlier snapshots: %s", async (...[, verb, keepsEarlier, steps]) => {
  const fixture = await openFixture();
  await inTurn(...steps)(fixture);
  expect((await fixture.look()) !== null).toBe(verb === "waits");
  const destination = await fixture.destination("a");
  expect(destination.heldFor).toBe(verb === "waits" ? "outdated" : null);
  expect(fixture.running.ownership.mayDelete(destination)).toBe(verb === "deletes");
  expect((await fixture.oldDatabase.readOpenFinding()) !== null).toBe(keepsEarlier);
});

it.each<[string, isCopy: boolean, witnesses: string[], Step<Fixture>[]]>([
  ["the marker is as it has left it", true, ["a"], []],
  ["another copy has written the marker", true, [], [rival({ replaces: "1", isCopy: true })]],
  ["an administrator has chosen it", false, ["a"], [confirm]],
  ["it was only given another destination's location", true, [], [rival({ destination: "b" }), confirm]],
])(
  "if %s, a copied database still counts as a copy: %s, and %j can show that it was only moved",
  async (...[, isCopy, witnesses, steps]) => {
    const fixture = await openFixture();
    await inTurn(asCopy, restart("clone"), ...steps, look)(fixture);
    expect(await fixture.oldDatabase.readOpenFinding()).toMatchObject({ isCopy, witnesses });
    expect(await fixture.marker()).toMatchObject({ isCopy, home: "clone" });
    expect(fixture.surprises).toEqual(steps.length === 0 ? [] : ["a"]);
    const mayHaveOriginal = fixture.running.ownership.mayBelongToOriginalInstance(
      await fixture.destination("a"),
    );
    expect(mayHaveOriginal).toBe(!steps.includes(confirm));
  },
);

it.each<[string, boolean, AppError["code"], Step<Fixture>]>([
  ["its own disk is full", true, "storage_full", restart()],
  ["its own disk is full after a crash", true, "storage_full", inTurn(crashAfterWrite, restart())],
  ["a rival's disk is full", false, "storage_full", inTurn(rival(), restart())],
  ["the disk is read-only", false, "storage_failed", restart()],
])("if %s, an instance works without a new marker: %s", async (...[, works, code, change]) => {
  const fixture = await openFixture();
  await change(fixture);
  expect(await refusal(fixture.look({ put: failWith(code) }))).toMatch(works ? /^ok$/ : code);
  expect(fixture.running.ownership.wasRecentlyChecked(await fixture.destination("a"))).toBe(works);
});

it.each<[string, Step<Fixture>]>([
  ["its marker can't be read", (r) => refusal(r.look({ open: failWith("storage_failed") }))],
  ["a rival has it, and a new claim fails", inTurn(gaveWay, crashBeforeWrite)],
])("a location isn't listed if %s", async (_, change) => {
  const fixture = await openFixture();
  await change(fixture);
  expect(fixture.running.ownership.isRightLocation(await fixture.destination("a"))).toBe(false);
});

it.each([
  ["is a rehearsal", true, "settings"],
  ["has opened the location before an edit", false, "edited"],
])(
  "an instance that %s leaves the marker alone, and deletes nothing",
  async (_, isRehearsal, sealedConfig) => {
    const fixture = await openFixture();
    const [destination, marker] = [await fixture.destination("a"), await fixture.marker()];
    await fixture.setDestination("a", { sealedConfig });
    const ownership = fixture.start("here", isRehearsal);
    await ownership.refreshHoldReason(destination, fixture.driver, { atOnce: true });
    expect(await fixture.marker()).toEqual(marker);
    expect(ownership.mayDelete(destination)).toBe(false);
  },
);
