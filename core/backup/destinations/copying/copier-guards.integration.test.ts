import { randomUUID } from "node:crypto";
import { rmSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { noRules } from "#core/backup/retention/names.ts";
import type { RemovableDriver } from "#core/engine/storage/index.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { daysAgo, inTurn, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createListingTimes } from "../listing/listing-times.ts";
import { claimMs } from "../ownership/claims.ts";
import { type DestinationMarker, markerName, writeMarker } from "../ownership/marker.ts";
import { createOwnership } from "../ownership/ownership.ts";
import { createFoundFileStore } from "../queries/found-file-store.ts";
import { createCopier } from "./copier.ts";

type Fixture = Awaited<ReturnType<typeof openFixture>>;
type Row = [string, Step<Fixture>];
const newFixture = prepareRetentionFixtures();

/** A round deletes the copy `left@a`, which has outlived its snapshot, and the local archive of `old`. */
async function openFixture({ isRehearsal = false } = {}) {
  const fixture = await newFixture();
  const { copies: store, db, deletion, clock } = fixture;
  const latest = { takenAt: daysAgo(1) };
  const left = { takenAt: daysAgo(50), leftAt: daysAgo(40), leftSeenAt: daysAgo(40) };
  await fixture.addDestinations({ a: { giveUpDays: 7, marker: "1/own" } });
  await fixture.addSnapshots({ old: {}, latest });
  await fixture.addCopies({ "left@a": left, "old@a": {}, "latest@a": latest });

  /** Tests replace these to let something happen during a round. */
  const hooks = { beforeListing: (): unknown => null, afterListing: (): unknown => null };
  const around = (whole: RemovableDriver): RemovableDriver => ({
    ...whole,
    async *list(prefix) {
      if (!prefix) await hooks.beforeListing();
      yield* whole.list(prefix);
    },
  });
  const listingTimes = createListingTimes(clock);
  const ownership = createOwnership({
    ...fixture,
    store,
    archives: fixture.local,
    home: "here",
    isRehearsal,
    onSurprise: listingTimes.markOutdated,
  });
  const copier = createCopier({
    ...fixture,
    store,
    ownership,
    listingTimes,
    hasSeveralHosts: false,
    contents: { openForSinglePass: async () => null },
    remove: fixture.snapshots.remove,
    foundStore: createFoundFileStore(db),
    deletion: {
      ...deletion,
      removeLeftovers: async () => Promise.resolve(hooks.afterListing()).then(() => 0),
    },
    drivers: {
      open: ({ id }) => fixture.open(id, around),
      isEncrypted: () => false,
      usesRuleBasedLocks: () => false,
    },
  });
  async function mark(change: Partial<DestinationMarker>, id = "a"): Promise<void> {
    const own = {
      installation: await store.readOrCreateInstallationId(randomUUID),
      destination: id,
      number: "1/own",
    };
    await writeMarker(await fixture.open(id), { ...own, home: "here", atMs: clock.nowMs(), ...change });
  }
  await mark({});
  return { ...fixture, hooks, ownership, mark, round: () => copier.runRound().then(copier.idle) };
}

const nothing = () => null;
const round: Step<Fixture> = (r) => r.round();
const wait =
  (ms: number): Step<Fixture> =>
  (r) =>
    r.pass(ms);
const mark =
  (change: Partial<DestinationMarker>): Step<Fixture> =>
  (r) =>
    r.mark(change);
const afterListing =
  (change: Step<Fixture>): Step<Fixture> =>
  (r) => {
    r.hooks.afterListing = () => change(r);
  };
const failListing: Step<Fixture> = (r) => {
  r.hooks.beforeListing = () => Promise.reject(new Error("denied"));
};
const replaceFolder: Step<Fixture> = (r) => {
  rmSync(path.join(path.dirname(r.copyFile("old@a")), markerName));
  for (const id of r.filesIn("a")) r.damage(r.copyFile(id));
};
const edit: Step<Fixture> = (r) => r.setDestination("a", { sealedConfig: "other settings" });
const claim = inTurn(mark({ home: "elsewhere" }), round);
/** This instance claims the location, and the original rejects the claim. */
const giveWay = inTurn(claim, mark({ home: "elsewhere", number: "9/other" }), round);

async function deletedAfter(change: Step<Fixture>, options?: { isRehearsal: boolean }) {
  const fixture = await openFixture(options);
  await change(fixture);
  await fixture.round();
  return {
    copy: !fixture.filesIn("a").includes("left@a"),
    localArchive: !(await fixture.archives()).includes("old"),
  };
}

describe("a round of a destination", () => {
  it.each<Row>([
    ["the marker is this instance's", nothing],
    ["no instance has rejected its claim", inTurn(claim, wait(claimMs))],
    [
      "a failed listing was repeated",
      inTurn(failListing, round, wait(hourMs), (r) => Object.assign(r.hooks, { beforeListing: nothing })),
    ],
  ])("deletes copies and local archives if %s", async (_, change) => {
    expect(await deletedAfter(change)).toEqual({ copy: true, localArchive: true });
  });

  it.each<Row>([
    ["the destination is disabled", (r) => r.setDestination("a", { enabled: false })],
    ["another instance can still reject its claim", inTurn(claim, wait(claimMs - 1))],
    ["another instance has rejected its claim", inTurn(giveWay, wait(claimMs))],
    ["another installation uses the location", mark({ installation: "another" })],
    [
      "another destination uses the location",
      inTurn((r) => r.addDestinations({ b: { enabled: false } }), mark({ destination: "b" })),
    ],
    ["the folder has neither the marker nor a known copy", replaceFolder],
    ["the listing failed", failListing],
    ["the listing failed after an edit", inTurn(claim, wait(claimMs), edit, failListing)],
    [
      "another installation took the location after the listing",
      afterListing(mark({ installation: "another" })),
    ],
    ["the location was rolled back after the listing", afterListing(mark({ number: "0/earlier" }))],
    ["the clock jumped after the listing", afterListing((r) => r.setClock(dayMs))],
    ["the destination was edited after the listing", afterListing(edit)],
  ])("deletes nothing if %s", async (_, change) => {
    expect(await deletedAfter(change)).toEqual({ copy: false, localArchive: false });
  });

  it("deletes nothing in a rehearsal", async () => {
    expect(await deletedAfter(nothing, { isRehearsal: true })).toEqual({ copy: false, localArchive: false });
  });

  it("doesn't take the old location as proof that edited settings are right", async () => {
    const fixture = await openFixture();
    await inTurn(afterListing(edit), round)(fixture);
    expect(fixture.ownership.isRightLocation(await fixture.destination("a"))).toBe(false);
  });

  it("records when a copy's snapshot was deleted, in wall-clock and running time, and only for such copies", async () => {
    const fixture = await openFixture();
    await fixture.setCopy("left@a", { leftAt: null, leftSeenAt: null });
    fixture.setClock(-99 * dayMs);
    await fixture.round();
    expect(await fixture.copy("left@a")).toMatchObject({ leftAt: daysAgo(99), leftSeenAt: daysAgo(0) });
    expect(await fixture.copy("old@a")).toMatchObject({ leftAt: null, leftSeenAt: null });
  });

  it.each<[string, Partial<DestinationMarker>, boolean]>([
    ["deletes a copy if the only other one is in a location of its own", {}, true],
    ["keeps a copy if the only other one may be the same file", { destination: "a" }, false],
  ])("%s", async (_, marker, isDeleted) => {
    const fixture = await openFixture();
    await fixture.setSnapshot("old", { awayAt: daysAgo(1) });
    await fixture.setDestination("a", { rulesJson: JSON.stringify({ ...noRules, last: 1 }) });
    // It has no rounds of its own, which would put it on hold first.
    await fixture.addDestinations({ b: { enabled: false, marker: "1/own" } });
    await fixture.addCopies({ "old@b": { checkedAt: daysAgo(0) } });
    await fixture.mark(marker, "b");
    await fixture.round();
    expect(fixture.filesIn("a").includes("old@a")).toBe(!isDeleted);
  });
});

describe("after this instance gave way to another one", () => {
  const release: Step<Fixture> = (r) => r.oldDatabase.releaseKeptSnapshots(r.db.prisma);
  const takeBack = inTurn(wait(hourMs), round, wait(claimMs), round);

  it("the earlier snapshots can't be released while the other one needs their copies", async () => {
    const fixture = await openFixture();
    await giveWay(fixture);
    expect(await refusal(fixture.oldDatabase.releaseKeptSnapshots(fixture.db.prisma))).toMatch(
      /Another instance is using a,/,
    );
  });

  it.each<[string, Step<Fixture>, boolean]>([
    ["stay when it takes the location back", takeBack, false],
    [
      "stay although they were released before, because the other one may have pinned them since",
      inTurn(
        (r) => r.setDestination("a", { heldFor: null }),
        release,
        (r) => r.setDestination("a", { heldFor: "outdated" }),
        takeBack,
      ),
      false,
    ],
    ["are deleted after a release", inTurn(takeBack, release, wait(hourMs)), true],
  ])("the earlier copies %s", async (_, change, isDeleted) => {
    expect((await deletedAfter(inTurn(giveWay, change))).copy).toBe(isDeleted);
  });
});
