import { rmSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import {
  ago,
  type CopyChange,
  type DeletionFixture,
  inTurn,
  prepareDeletionFixtures,
  type Step,
} from "../../../testing/fixtures/deletion-fixture.ts";
import { refusal } from "../../../testing/refusal.ts";
import { createDeletionStore } from "./store.ts";

type Row = [string, Step];
const newFixture = prepareDeletionFixtures();
const nothing = () => null;

/**
 * Tries to delete the copy `s@a`, whose row was read before `change`. The snapshot `t` and the deleted snapshot `u`
 * have copies, so that a condition about the wrong row finds one.
 */
async function tryToDelete(start: Step, change: Step, afterOtherWasRead: Step = nothing) {
  const fixture = await newFixture();
  await fixture.addSnapshots({ t: {} });
  await fixture.addDestinations({ a: {}, b: {}, c: {} });
  await fixture.addCopies({ "s@a": {}, "t@a": {}, "t@b": {}, "u@b": {} });
  const copy = await fixture.copy("s@a");
  await inTurn(start, change)(fixture);
  const isClaimed = await fixture.deletion.claimCopyIfSafeToDelete(copy, async ({ id }) => {
    if (!fixture.deletion.wasRecentlyVerified(id)) await fixture.read(id);
    await afterOtherWasRead(fixture);
  });
  await refusal(fixture.deletion.removeCopy(await fixture.open("a"), copy));
  expect(await fixture.db.prisma.copy.count({ where: { NOT: { snapshotId: "s" }, state: "good" } })).toBe(3);
  expect(fixture.filesIn("a")).toEqual(isClaimed ? ["t@a"] : ["s@a", "t@a"]);
  return isClaimed ? "deleted" : "kept";
}

const neverDeleted: Row[] = [
  ["it belongs to another tool", (r) => r.setCopy("s@a", { isFound: true })],
  ["it is being written again", (r) => r.setCopy("s@a", { state: "copying" })],
  ["its destination was put on hold", (r) => r.setDestination("a", { heldFor: "foreign" })],
];
const pin: Step = (r) => r.setSnapshot("s", { pinned: true });
const pinAnother: Step = (r) => r.setSnapshot("t", { pinned: true });
const holdAnother: Step = (r) => r.setDestination("c", { heldFor: "missing" });

describe("the last copy of a deleted snapshot", () => {
  it.each<Row>([
    ["nothing has changed", nothing],
    ["another destination is on hold", holdAnother],
  ])("is deleted if %s", async (_, change) => {
    expect(await tryToDelete(nothing, change)).toBe("deleted");
  });

  it.each<Row>([
    ...neverDeleted,
    ["the snapshot is listed again", (r) => r.addSnapshots({ s: { awayAt: ago(0) } })],
  ])("stays if %s", async (_, change) => {
    expect(await tryToDelete(nothing, change)).toBe("kept");
  });
});

describe("a copy that needs another one from its hour", () => {
  // Tests start at half past, and so is this copy.
  const hourStartMs = 30 * dayMs + 30 * minuteMs;
  const other =
    (change: CopyChange): Step =>
    (r) =>
      r.setCopy("t@a", change);
  const damageOther: Step = (r) => r.damage(r.copyFile("t@a"));

  async function claim(change: Step, afterOtherWasRead: Step = nothing): Promise<string> {
    const fixture = await newFixture();
    await fixture.addDestinations({ a: {}, b: {} });
    await fixture.addCopies({ "s@a": {}, "t@a": {}, "s@b": {} });
    const copy = await fixture.copy("s@a");
    await change(fixture);
    await fixture.deletion.claimCopyIfHourHasAnother(copy, async ({ id }) => {
      await fixture.read(id);
      await afterOtherWasRead(fixture);
    });
    await refusal(fixture.deletion.removeCopy(await fixture.open("a"), copy));
    return fixture.filesIn("a").includes("s@a") ? "kept" : "deleted";
  }

  it.each<Row>([
    ["the other one is intact", nothing],
    [
      "the other one is from the start of the hour",
      other({ takenAt: ago(hourStartMs), startedAt: ago(hourStartMs) }),
    ],
    [
      "the other one is damaged, but a third is intact",
      inTurn(damageOther, (r) => r.addCopies({ "r@a": {} })),
    ],
  ])("is deleted if %s", async (_, change) => {
    expect(await claim(change)).toBe("deleted");
  });

  it.each<Row>([
    ...neverDeleted,
    ["its snapshot is listed again", (r) => r.addSnapshots({ s: {} })],
    ["its destination has got rules of its own", (r) => r.setDestination("a", { rulesJson: "{}" })],
    ["only another destination has one", (r) => r.db.prisma.copy.delete({ where: { id: "t@a" } })],
    ["the other one is from the hour before", other({ takenAt: ago(hourStartMs + 1) })],
    ["the other one is from the next hour", other({ takenAt: ago(hourStartMs - 60 * minuteMs) })],
    ["the other one is of another datacenter", other({ datacenter: "dc2" })],
    ["the other one is of another cluster", other({ clusterId: "d" })],
    ["the other one belongs to another tool", other({ isFound: true })],
    ["the other one is stale", other({ isStale: true })],
    ["the other one is of an upload", other({ startedAt: ago(0) })],
    ["the other one is being deleted", other({ state: "expired" })],
    ["the other one is damaged, which nobody has noticed", damageOther],
    ["the other one is missing, which nobody has noticed", (r) => rmSync(r.copyFile("t@a"))],
  ])("stays if %s", async (_, change) => {
    expect(await claim(change)).toBe("kept");
  });

  it.each<Row>([
    ["the other one is claimed", other({ state: "expired" })],
    ["the destination is moved", (r) => r.setDestination("a", { sealedConfig: "elsewhere" })],
    ["the destination gets other keys", (r) => r.setDestination("a", { sealedKeys: "keys" })],
    ["the destination stops responding", () => Promise.reject(new Error("timed out"))],
  ])("stays if %s after the other one was read", async (_, change) => {
    expect(await claim(nothing, change)).toBe("kept");
  });
});

describe("the only copy of a local archive", () => {
  const start: Step = (r) => r.addSnapshots({ s: {} });
  const damage: Step = (r) => r.damage(r.archiveFile("s"));
  const failToRead: Step = (r) => Object.assign(r.disk, { open: () => Promise.reject(new Error("EIO")) });
  const whileRead = (change: Step) => (r: DeletionFixture) => {
    r.disk.open = (id) => Promise.resolve(change(r)).then(() => r.local.open(id));
  };
  /** The deletion of another copy reads the archive. */
  const readBefore: Step = async (r) => {
    await r.addCopies({ "s@b": {} });
    await r.deletion.claimCopyIfSafeToDelete(await r.copy("s@b"), async () => undefined);
  };
  const freezeFileTime: Step = (r) => {
    r.disk.stat = async () => ({ bytes: 10, changedAtMs: 1 });
  };

  it.each<Row>([
    ["the archive is intact", nothing],
    ["the snapshot is stale", (r) => r.setSnapshot("s", { state: "stale" })],
    ["another snapshot is pinned", pinAnother],
    ["another destination is on hold", holdAnother],
    ["the archive was read today and is unchanged, without reading it again", inTurn(readBefore, failToRead)],
  ])("is deleted if %s", async (_, change) => {
    expect(await tryToDelete(start, change)).toBe("deleted");
  });

  it.each<Row>([
    ...neverDeleted,
    ["the archive is damaged, which nobody has noticed", damage],
    ["the archive is missing, which nobody has noticed", (r) => rmSync(r.archiveFile("s"))],
    ["the archive can't be read", failToRead],
    ["the archive was changed after it was read", inTurn(readBefore, damage)],
    ["the archive was removed after it was read", inTurn(readBefore, (r) => rmSync(r.archiveFile("s")))],
    [
      "the archive became corrupt in the day since it was read",
      inTurn(freezeFileTime, readBefore, damage, (r) => r.pass(dayMs)),
    ],
    [
      "the archive was already damaged at the last attempt",
      inTurn(damage, readBefore, (r) => r.setCopy("s@b", { state: "gone" })),
    ],
    ["the archive is about to be removed", (r) => r.setSnapshot("s", { awayAt: ago(0) })],
    ["the snapshot is pinned while the archive is read", whileRead(pin)],
    [
      "the archive is removed in favour of this copy while it is read",
      whileRead((r) => r.setSnapshot("s", { awayAt: ago(0) })),
    ],
    [
      "the snapshot is marked as damaged meanwhile",
      whileRead((r) => r.setSnapshot("s", { state: "corrupt" })),
    ],
    [
      "the deletion of the snapshot starts meanwhile",
      whileRead((r) => r.setSnapshot("s", { state: "deleting" })),
    ],
  ])("stays if %s", async (_, change) => {
    expect(await tryToDelete(start, change)).toBe("kept");
  });
});

describe("one of two copies without a local archive", () => {
  const start: Step = async (r) => {
    await r.addSnapshots({ s: { awayAt: ago(0) } });
    await r.addCopies({ "s@b": {} });
  };
  const readOther: Step = (r) => r.read("s@b");
  const damageOther: Step = (r) => r.damage(r.copyFile("s@b"));
  const unmountOther: Step = (r) => rmSync(`${r.folder}/copies/b`, { recursive: true });
  const addThird: Step = (r) => r.addCopies({ "s@c": {} });

  it("stays if the other one was read today, but its destination doesn't respond now", async () => {
    expect(await tryToDelete(start, readOther, () => Promise.reject(new Error("timed out")))).toBe("kept");
  });

  it.each<Row>([
    ["the other one is intact", nothing],
    ["the other one is encrypted", (r) => r.setDestination("b", { sealedKeys: "keys" })],
    [
      "the other one was read today, without reading it again",
      inTurn(readOther, (r) => r.setCopy("s@b", { objectName: "unread" })),
    ],
    ["the other one is damaged, but a third is intact", inTurn(damageOther, addThird)],
    ["the other one is unreachable, but a third is intact", inTurn(unmountOther, addThird)],
    ["another snapshot is pinned", pinAnother],
    ["a third destination is on hold", holdAnother],
  ])("is deleted if %s", async (_, change) => {
    expect(await tryToDelete(start, change)).toBe("deleted");
  });

  it.each<Row>([
    ["the other one is damaged, which nobody has noticed", damageOther],
    ["the other one is missing, which nobody has noticed", (r) => rmSync(r.copyFile("s@b"))],
    ["the other one is unreachable", unmountOther],
    [
      "the other one was damaged in the day since it was read",
      inTurn(readOther, damageOther, (r) => r.pass(dayMs)),
    ],
    [
      "the other one was read today, but a later read has failed",
      inTurn(readOther, unmountOther, (r) => r.read("s@b").catch(nothing)),
    ],
    ["only this one was read", inTurn(damageOther, (r) => r.read("s@a"))],
    ["only a copy of another snapshot was read", inTurn(damageOther, (r) => r.read("t@b"))],
    [
      "the other one is damaged, and the archive is missing",
      inTurn(damageOther, (r) => r.setSnapshot("s", { awayAt: null })),
    ],
  ])("stays if %s", async (_, change) => {
    expect(await tryToDelete(start, change)).toBe("kept");
  });

  it.each<Row>([
    ...neverDeleted,
    ["the snapshot was pinned", pin],
    ["that one is being deleted, too", (r) => r.setCopy("s@b", { state: "expired" })],
    ["that one was marked as damaged", (r) => r.setCopy("s@b", { state: "damaged" })],
    ["that one belongs to another tool", (r) => r.setCopy("s@b", { isFound: true })],
    [
      "that one was replaced by one that nobody has read",
      inTurn((r) => r.setCopy("s@b", { state: "gone" }), addThird),
    ],
    ["that destination was put on hold", (r) => r.setDestination("b", { heldFor: "missing" })],
    ["that destination was edited", (r) => r.setDestination("b", { sealedConfig: "others" })],
    ["that destination got other keys", (r) => r.setDestination("b", { sealedKeys: "others" })],
    ["that destination was removed", (r) => r.db.prisma.destination.delete({ where: { id: "b" } })],
  ])("stays if, after the other one was read, %s", async (_, change) => {
    expect(await tryToDelete(start, nothing, change)).toBe("kept");
  });

  it("is deleted if the other one is intact, and the local archive is about to be removed or is damaged", async () => {
    const leaving: Step = inTurn(
      (r) => r.addSnapshots({ s: {} }),
      (r) => r.addCopies({ "s@b": {} }),
    );
    expect(await tryToDelete(leaving, (r) => r.setSnapshot("s", { awayAt: ago(0) }))).toBe("deleted");
    expect(await tryToDelete(leaving, (r) => r.damage(r.archiveFile("s")))).toBe("deleted");
  });

  it.each([
    ["s@b", "expired"],
    ["s@a", "good"],
    ["t@b", "good"],
  ])(
    "when the store is told to rely on the copy %s, ends as %s, whatever the caller has checked",
    async (otherId, state) => {
      const fixture = await newFixture();
      await fixture.addDestinations({ a: {}, b: {} });
      await fixture.addCopies({ "s@a": {}, "s@b": {}, "t@b": {} });
      await createDeletionStore(fixture.db).claimIfOtherCopyIsGood(
        await fixture.copy("s@a"),
        otherId,
        await fixture.destination("b"),
      );
      expect(await fixture.copy("s@a")).toMatchObject({ state });
    },
  );

  it("is only compared with Snapkeep's other good copies of the same snapshot", async () => {
    const fixture = await newFixture();
    await fixture.addDestinations({ a: {}, b: {}, c: {}, d: {} });
    await fixture.addCopies({
      "s@a": {},
      "s@b": {},
      "s@c": { isFound: true },
      "s@d": { state: "damaged" },
      "t@b": {},
    });
    const others = await createDeletionStore(fixture.db).listOtherGoodCopies(await fixture.copy("s@a"));
    expect(others.map(({ id }) => id)).toEqual(["s@b"]);
  });
});
