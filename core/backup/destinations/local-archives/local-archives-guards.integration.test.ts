import { createReadStream, rmSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { AppError } from "#core/kernel/errors.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { ago, daysAgo, inTurn, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createCopyChecks } from "../verification/checks.ts";
import { createLocalArchiveRemoval } from "./remove-local-archives.ts";

type Fixture = Awaited<ReturnType<typeof openFixture>>;
type Row = [string, Step<Fixture>];
const newFixture = prepareRetentionFixtures();

/** The destination `a` replaces local archives after 7 days, and has copies of all three snapshots. */
async function openFixture() {
  const fixture = await newFixture();
  const [old, next, latest] = [{ takenAt: daysAgo(30) }, { takenAt: daysAgo(20) }, { takenAt: daysAgo(10) }];
  await fixture.addDestinations({ a: { giveUpDays: 7 } });
  await fixture.addSnapshots({ old, next, latest });
  await fixture.addCopies({ "old@a": old, "next@a": next, "latest@a": latest });
  fixture.snapshots.setCopyReader((id, take) => take(createReadStream(fixture.copyFile(`${id}@a`)), "a"));
  const removal = createLocalArchiveRemoval({
    ...fixture,
    store: fixture.copies,
    contents: { openForSinglePass: async () => null },
    verifyCopy: createCopyChecks({
      ...fixture,
      store: fixture.copies,
      locks: { readLockColumns: async () => ({}) },
    }).verifyBeforeDeletion,
  });
  return {
    ...fixture,
    remove: async () => removal.removeLocalArchives(await fixture.destination("a"), await fixture.open("a")),
    download: async () => removal.restoreLocalArchives("a", (await fixture.open("a")).signal),
  };
}

const nothing = () => null;
const damageCopy: Step<Fixture> = (r) => r.damage(r.copyFile("old@a"));
const readCopy: Step<Fixture> = (r) => r.read("old@a");
const turnOff: Step<Fixture> = (r) => r.setDestination("a", { giveUpDays: null });
const pin =
  (pinned: boolean): Step<Fixture> =>
  (r) =>
    r.setSnapshot("old", { pinned });

describe("an old local archive with a copy", () => {
  const found: Step<Fixture> = async (r) => {
    await r.setCopy("old@a", { isFound: true });
    for (const id of ["old", "next"]) await r.setSnapshot(id, { foundIn: "a" });
  };

  async function leftAfter(change: Step<Fixture>) {
    const fixture = await openFixture();
    await change(fixture);
    await fixture.remove();
    return fixture.archives();
  }

  it.each<Row>([
    ["the copy is intact", nothing],
    [
      "the copy was read today, without reading it again",
      inTurn(readCopy, (r) => r.setCopy("old@a", { sha256: "not compared" })),
    ],
    ["the copy is intact, and was last read a day ago", inTurn(readCopy, (r) => r.pass(dayMs))],
    [
      "it is just older than the setting",
      inTurn<Fixture>(
        (r) => r.setDestination("a", { giveUpDays: 30 }),
        (r) => r.pass(1),
      ),
    ],
    ["it was downloaded more than a day ago", (r) => r.setSnapshot("old", { fetchedAt: ago(dayMs + 1) })],
    ["it was only downloaded from another tool, even without the setting", inTurn(found, turnOff)],
  ])("is removed if %s", async (_, change) => {
    const left = await leftAfter(change);
    expect(left).not.toContain("old");
    expect(left).toContain("latest");
  });

  it.each<Row>([
    ["the setting is off", turnOff],
    ["it isn't older than the setting", (r) => r.setDestination("a", { giveUpDays: 30 })],
    ["it is the latest good one of its datacenter", (r) => r.setSnapshot("old", { datacenter: "dc2" })],
    ["it is the latest good one of its cluster", (r) => r.setSnapshot("old", { clusterId: "d" })],
    [
      "all newer ones are stale",
      (r) => r.db.prisma.snapshot.updateMany({ where: { NOT: { id: "old" } }, data: { state: "stale" } }),
    ],
    [
      "all newer ones belong to another program",
      (r) => r.db.prisma.snapshot.updateMany({ where: { NOT: { id: "old" } }, data: { foundIn: "b" } }),
    ],
    ["Snapkeep stops", inTurn(readCopy, (r) => r.stop())],
  ])("stays if %s", async (_, change) => {
    expect(await leftAfter(change)).toContain("old");
  });

  it.each<Row>([
    ["the copy is damaged, which nobody has noticed", damageCopy],
    ["the copy is missing, which nobody has noticed", (r) => rmSync(r.copyFile("old@a"))],
    ["the copy was damaged in the day since it was read", inTurn(readCopy, damageCopy, (r) => r.pass(dayMs))],
    ["the copy was deleted after it was read today", inTurn(readCopy, (r) => rmSync(r.copyFile("old@a")))],
    ["it is pinned", pin(true)],
    ["a warning keeps it", (r) => r.addLoss({ snapshotId: "old", level: "warning" })],
    ["it is in use", (r) => r.snapshots.addChangeGuard(async (id) => (id === "old" ? "In use." : null))],
    ["it was downloaded within the last day", (r) => r.setSnapshot("old", { fetchedAt: daysAgo(1) })],
  ])("stays, and the next one is removed, if %s", async (_, change) => {
    expect(await leftAfter(change)).toEqual(["latest", "old"]);
  });

  it.each([
    new AppError("storage_failed", "Read-only."),
    Object.assign(new Error("broken"), { code: "conflict" }),
  ])("ends the work with %s, and leaves the next one alone", async (error) => {
    const fixture = await openFixture();
    fixture.disk.remove = (id, part) =>
      id === "old" ? Promise.reject(error) : fixture.local.remove(id, part);
    await expect(fixture.remove()).rejects.toBe(error);
    expect(await fixture.archives()).toContain("next");
  });
});

describe("a removed archive", () => {
  const failOnce =
    (thenMs: number): Step<Fixture> =>
    async (r) => {
      r.damage(r.copyFile("old@a"));
      await refusal(r.download());
      await r.copies.remove("old@a");
      await r.addCopies({ "old@a": {} });
      r.pass(thenMs);
    };
  const removeAgain = inTurn<Fixture>(
    (r) => r.download(),
    (r) => r.setSnapshot("old", { pinned: false, fetchedAt: null }),
    (r) => r.remove(),
  );

  it.each<[string, Step<Fixture>, boolean]>([
    ["isn't downloaded without a reason", nothing, false],
    ["is downloaded if it was pinned since", pin(true), true],
    ["is downloaded if the setting was turned off", turnOff, true],
    ["isn't downloaded while Snapkeep stops", inTurn(pin(true), (r) => r.stop()), false],
    ["isn't downloaded within an hour of a failure", inTurn(pin(true), failOnce(hourMs - 1)), false],
    ["is downloaded an hour after a failure", inTurn(pin(true), failOnce(hourMs)), true],
    ["is downloaded at once if the last download succeeded", inTurn(pin(true), removeAgain, pin(true)), true],
  ])("%s", async (_, change, isBack) => {
    const fixture = await openFixture();
    await fixture.remove();
    await change(fixture);
    await fixture.download();
    expect((await fixture.archives()).includes("old")).toBe(isBack);
  });
});
