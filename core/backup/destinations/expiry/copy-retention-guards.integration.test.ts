import { rm } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { noRules } from "#core/backup/retention/names.ts";
import type { RemovableDriver } from "#core/engine/storage/index.ts";
import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { noResponse } from "#testing/faults/folder-faults.ts";
import {
  ago,
  type CopyChange,
  daysAgo,
  inTurn,
  type Step,
  series,
} from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { createCopyRetention } from "./copy-retention.ts";
import { createLocks } from "./locks.ts";

type Fixture = Awaited<ReturnType<typeof fixtureWith>>;
type Row = [string, Step<Fixture>];
const newFixture = prepareRetentionFixtures();
const keepLast = (last: number) => ({ rulesJson: JSON.stringify({ ...noRules, last }) });
const leftAgo = (ms: number) => ({ leftAt: ago(ms), leftSeenAt: ago(ms) });
const outlived = leftAgo(30 * dayMs);

/** The destination `a` has these copies, and that of the latest snapshot. */
async function fixtureWith(others: Record<string, CopyChange>) {
  const fixture = await newFixture();
  await fixture.addDestinations({ a: {}, b: {} });
  await fixture.addSnapshots({ new: { takenAt: daysAgo(1) } });
  await fixture.addCopies({ ...others, "new@a": { takenAt: daysAgo(1) } });
  const drivers = {
    isEncrypted: ({ sealedKeys }: { sealedKeys: string | null }) => sealedKeys !== null,
    usesRuleBasedLocks: ({ kind }: { kind: string }) => kind === "s3",
  };
  const store = fixture.copies;
  const locks = createLocks({ ...fixture, store, drivers });
  const verifyOtherCopy = async ({ id }: { id: string }) => void (await fixture.read(id));
  const copyRetention = createCopyRetention({ ...fixture, store, drivers, locks, verifyOtherCopy });
  /** Tests set these to let the destination fail, or something happen at the moment of a deletion. */
  const hooks: Pick<RemovableDriver, "readLock"> & { beforeDeletion?: (name: string) => unknown } = {};
  const around = (whole: RemovableDriver): RemovableDriver => ({
    ...whole,
    ...hooks,
    lock: async (_name, _version, until) => until,
    async remove(name) {
      await hooks.beforeDeletion?.(name);
      await whole.remove(name);
    },
  });
  return {
    ...fixture,
    hooks,
    lookSoon: copyRetention.scheduleCheck,
    plan: async () => copyRetention.requeueOrSkipCopiesByRules(await fixture.destination("a")),
    sweep: async () =>
      copyRetention.deleteExpiredAndExtendLocks(
        await fixture.destination("a"),
        await fixture.open("a", around),
      ),
  };
}

async function swept(others: Record<string, CopyChange>, change: Step<Fixture>) {
  const fixture = await fixtureWith(others);
  await change(fixture);
  await fixture.sweep();
  return fixture;
}

const nothing = () => null;
const old =
  (change: CopyChange): Step<Fixture> =>
  (r) =>
    r.setCopy("old@a", change);
const ownRules: Step<Fixture> = (r) => r.setDestination("a", keepLast(1));
const edit =
  (ms: number): Step<Fixture> =>
  (r) =>
    r.setDestination("a", { updatedAt: ago(ms), seenAt: ago(ms) });
const empty: Step<Fixture> = (r) => r.addLoss();
const notice: Step<Fixture> = (r) => r.addLoss({ snapshotId: "old", level: "notice" });
const outdate: Step<Fixture> = (r) => r.oldDatabase.markDatabaseOutdated("rolled back");
const fail: Step<Fixture> = (r) => r.addSnapshots({ try: { state: "failed", takenAt: ago(0) } });
const refuse =
  (...names: string[]): Step<Fixture> =>
  (r) => {
    r.hooks.beforeDeletion = (name) => (names.includes(name) ? Promise.reject(new Error("denied")) : null);
  };

describe("the copy of a snapshot that was deleted 30 days ago", () => {
  const damaged = old({ state: "damaged" });
  const unreadable = old({ state: "unreadable" });
  const keepTwo: Step<Fixture> = (r) => r.setDestination("a", keepLast(2));
  const lookBefore = (ms: number) =>
    inTurn<Fixture>(
      empty,
      (r) => r.sweep(),
      (r) => r.db.prisma.loss.deleteMany(),
      (r) => r.pass(ms),
    );

  it.each<Row>([
    ["nothing protects it", nothing],
    ["it is damaged", damaged],
    ["it has no datacenter", old({ datacenter: null })],
    ["its lock has just ended", old({ lockedUntil: ago(0) })],
    ["the destination was edited an hour ago", edit(hourMs)],
    ["the destination is new", inTurn(edit(0), (r) => r.setDestination("a", { createdAt: ago(0) }))],
    ["many records of another datacenter are gone", (r) => r.addLoss({ datacenter: "dc2" })],
    ["it was taken after many records were removed", (r) => r.addLoss({ startedAt: ago(30 * dayMs + 1) })],
    [
      "an outdated database was released",
      inTurn(outdate, (r) => r.oldDatabase.releaseKeptSnapshots(r.db.prisma)),
    ],
    ["it can't be read, and the destination's own rules wouldn't keep it", inTurn(ownRules, unreadable)],
    ["its datacenter has no snapshots left", (r) => r.db.prisma.snapshot.deleteMany()],
    ["the last check was ten minutes ago", lookBefore(10 * minuteMs)],
    ["the clock was set back since the last check", inTurn(lookBefore(0), (r) => r.setClock(-hourMs))],
    [
      "a snapshot was deleted since the last check, and copies don't outlive theirs",
      inTurn(
        lookBefore(0),
        (r) => r.setDestination("a", { outliveDays: 0 }),
        (r) => r.lookSoon(),
      ),
    ],
  ])("is deleted with its row if %s", async (_, change) => {
    const fixture = await swept({ "old@a": outlived, "old@b": outlived }, change);
    expect([fixture.filesIn("a"), fixture.filesIn("b")]).toEqual([["new@a"], ["old@b"]]);
    expect(await fixture.copies.find("old@a")).toBeNull();
  });

  it.each<Row>([
    ["the destination's rules are no JSON", (r) => r.setDestination("a", { rulesJson: "{" })],
    ["the destination's rules lack a count", (r) => r.setDestination("a", { rulesJson: '{"last":1}' })],
    ["the hold on earlier snapshots is unreadable", (r) => r.store.putOldDatabase("{}")],
    ["the 30 days aren't quite over", old(leftAgo(30 * dayMs - 1))],
    ["the 30 days aren't quite over, and it is damaged", inTurn(damaged, old(leftAgo(30 * dayMs - 1)))],
    [
      "the 30 days only passed because the clock jumped",
      inTurn(old(leftAgo(0)), (r) => r.setClock(99 * dayMs)),
    ],
    [
      "the 30 days only passed because the clock jumped, and it is damaged",
      inTurn(damaged, old(leftAgo(0)), (r) => r.setClock(99 * dayMs)),
    ],
    ["it is the latest one of another datacenter", old({ datacenter: "dc2" })],
    ["it is the latest one of another cluster", old({ clusterId: "d" })],
    ["the destination keeps copies for longer", (r) => r.setDestination("a", { outliveDays: 31 })],
    ["the destination's own rules keep it", (r) => r.setDestination("a", keepLast(2))],
    ["they would keep it, but it can't be read", inTurn(keepTwo, unreadable)],
    ["they would keep it, but it is missing", inTurn(keepTwo, old({ state: "gone" }))],
    ["they may keep it, and it wasn't read yet", inTurn(ownRules, old({ state: "waiting" }))],
    [
      "a newer copy that can't be read would replace it",
      inTurn(ownRules, (r) => r.setCopy("new@a", { state: "unreadable" })),
    ],
    ["the database may be outdated", outdate],
    ["the database may be outdated, and it is damaged", inTurn(outdate, damaged)],
    ["it is the latest good copy", (r) => r.setCopy("new@a", { state: "damaged" })],
    ["it is the latest copy of its datacenter", old({ datacenter: "dc2" })],
    ["it is locked", old({ lockedUntil: ago(-1) })],
    ["it is locked and damaged", inTurn(damaged, old({ lockedUntil: ago(-1) }))],
    ["its next attempt isn't due", old({ nextTryAt: ago(-1) })],
    ["the destination was edited within the last hour", edit(hourMs - 1)],
    ["the destination was just edited, and it is damaged", inTurn(edit(0), damaged)],
    [
      "the destination was just edited, and the clock jumped ahead",
      inTurn(edit(0), (r) => r.setClock(dayMs)),
    ],
    [
      "the destination was just edited by a clock that was behind",
      inTurn(edit(0), (r) => r.setDestination("a", { updatedAt: daysAgo(1) })),
    ],
    ["the destination is on hold", (r) => r.setDestination("a", { heldFor: "shared" })],
    ["many records of its datacenter are gone", empty],
    ["a notice keeps it", notice],
    ["a notice keeps it, and it is damaged", inTurn(damaged, notice)],
    ["the latest attempt failed", fail],
    ["the latest snapshot is stale", (r) => r.addSnapshots({ try: { state: "stale", takenAt: ago(0) } })],
    ["the last check was less than ten minutes ago", lookBefore(10 * minuteMs - 1)],
    ["Snapkeep stops", (r) => r.stop()],
  ])("stays if %s", async (_, change) => {
    const fixture = await swept({ "old@a": outlived }, change);
    expect(fixture.filesIn("a")).toEqual(["new@a", "old@a"]);
    expect((await fixture.copy("old@a")).state).not.toBe("expired");
  });
});

describe("the copy of a folder token's snapshot that retention has just deleted", () => {
  // Tests start at half past.
  const atMinute = (minute: number) => ({ takenAt: ago(2 * dayMs + (30 - minute) * minuteMs) });
  const deleteSnapshot =
    (id: string, isManual = false): Step<Fixture> =>
    async (r) => {
      await r.addSnapshots({ [id]: { state: "deleting" } });
      await r.deletion.removeSnapshot(id, isManual);
    };
  const other =
    (change: CopyChange): Step<Fixture> =>
    (r) =>
      r.setCopy("other@a", change);
  const otherIsTokens = inTurn<Fixture>((r) => r.addSnapshotRequests("other"), deleteSnapshot("other"));
  const damageOther: Step<Fixture> = (r) => r.damage(r.copyFile("other@a"));

  async function listFilesLeft(change: Step<Fixture>): Promise<string[]> {
    const copies = {
      "old@a": { ...atMinute(30), ...leftAgo(0) },
      "other@a": { ...atMinute(0), ...leftAgo(0) },
    };
    const start = inTurn<Fixture>((r) => r.addSnapshotRequests("old"), deleteSnapshot("old"));
    return (await swept(copies, inTurn(start, change))).filesIn("a");
  }

  it.each<Row>([
    ["its hour has an earlier copy", nothing],
    ["its hour has a later copy", other(atMinute(59))],
    ["its hour only has a later copy of the same kind", inTurn(otherIsTokens, other(atMinute(59)))],
    ["its deletion was interrupted", old({ state: "expired" })],
    ["it is the last one of its hour, and the 30 days are over", inTurn(other(atMinute(60)), old(outlived))],
  ])("is deleted if %s", async (_, change) => {
    expect(await listFilesLeft(change)).toEqual(["new@a", "other@a"]);
  });

  it.each<Row>([
    ["no folder's token asked for it", (r) => r.db.prisma.snapshotRequest.deleteMany()],
    ["a user has deleted it instead", deleteSnapshot("old", true)],
    ["it is unknown who has deleted it", (r) => r.db.prisma.deletion.deleteMany()],
    ["the snapshot is listed again", (r) => r.addSnapshots({ old: {} })],
    ["the destination's own rules keep it", (r) => r.setDestination("a", keepLast(3))],
    ["the other copy is from the hour before", other(atMinute(-1))],
    ["the other copy is from the next hour", other(atMinute(60))],
    ["the other copy is known to be damaged", other({ state: "damaged" })],
    ["the other copy is damaged, which nobody has noticed", damageOther],
    [
      "the other copy was damaged since its deletion was interrupted",
      inTurn(old({ state: "expired" }), damageOther),
    ],
    ["the other copy is stale", other({ isStale: true })],
    ["the other copy is of an upload", other({ startedAt: daysAgo(1) })],
    ["the other copy expires now", other({ ...atMinute(59), ...outlived })],
    ["it is the latest one of an hour that has only such copies", otherIsTokens],
    ["it is the latest good copy", (r) => r.setCopy("new@a", { state: "damaged" })],
    ["it is locked", old({ lockedUntil: ago(-1) })],
    ["a loss keeps it", notice],
    ["the database may be outdated", outdate],
    ["the latest attempt failed", fail],
    ["the destination was just edited", edit(0)],
  ])("stays if %s", async (_, change) => {
    expect(await listFilesLeft(change)).toContain("old@a");
  });
});

describe("a copy of a listed snapshot", () => {
  const listed: Step<Fixture> = (r) => r.addSnapshots({ old: {} });
  const remoteOnly: Step<Fixture> = (r) => r.addSnapshots({ old: { awayAt: ago(0) } });
  const second: Step<Fixture> = (r) => r.addCopies({ "old@b": {} });
  const damageArchive: Step<Fixture> = (r) => r.damage(r.archiveFile("old"));
  const interrupted = old({ state: "expired" });

  it.each<Row>([
    ["the destination's own rules don't keep it", inTurn(listed, ownRules)],
    [
      "they don't keep it, and only another destination has the archive",
      inTurn(remoteOnly, second, ownRules),
    ],
    ["its deletion was interrupted", inTurn(listed, interrupted)],
  ])("is deleted, and not created again, if %s", async (_, change) => {
    const fixture = await swept({ "old@a": {} }, change);
    expect(fixture.filesIn("a")).toEqual(["new@a"]);
    expect(await fixture.copy("old@a")).toMatchObject({ state: "expired", copiedAt: null });
  });

  it.each<Row>([
    ["the destination has no rules of its own", listed],
    ["the snapshot is pinned", inTurn(listed, ownRules, (r) => r.setSnapshot("old", { pinned: true }))],
    ["it is the only archive", inTurn(remoteOnly, ownRules)],
    ["the local archive is damaged", inTurn(listed, ownRules, damageArchive)],
    [
      "the only other copy is damaged",
      inTurn(remoteOnly, second, ownRules, (r) => r.damage(r.copyFile("old@b"))),
    ],
    ["many records of its datacenter are gone", inTurn(listed, ownRules, empty)],
    ["the database may be outdated", inTurn(listed, ownRules, outdate)],
  ])("stays good if %s", async (_, change) => {
    const fixture = await swept({ "old@a": {} }, change);
    expect(fixture.filesIn("a")).toEqual(["new@a", "old@a"]);
    expect(await fixture.copy("old@a")).toMatchObject({ state: "good" });
  });

  it.each<Row>([
    ["the archive was damaged since", inTurn(listed, damageArchive)],
    ["the archive was removed since", remoteOnly],
    ["the database may be outdated", inTurn(listed, outdate)],
  ])("is read again after an interrupted deletion, because it may be gone, if %s", async (_, change) => {
    const fixture = await swept({ "old@a": {} }, inTurn(change, interrupted));
    expect(fixture.filesIn("a")).toEqual(["new@a", "old@a"]);
    expect(await fixture.copies.findNextWaitingCopy("a", ago(0))).toMatchObject({
      id: "old@a",
      copiedAt: daysAgo(30),
    });
  });

  it("isn't displaced by a script's saves of one hour, also if their snapshots are deleted", async () => {
    const saved = (ms: number) => ({ takenAt: ago(2 * dayMs - ms), isScripted: true, ...outlived });
    const copies = { "old@a": {}, "1@a": saved(1), "2@a": saved(2), "3@a": saved(3) };
    const fixture = await swept(
      copies,
      inTurn(listed, (r) => r.setDestination("a", keepLast(3))),
    );
    expect(fixture.filesIn("a")).toEqual(["2@a", "3@a", "new@a", "old@a"]);
  });

  it("is locked for as long as the rules certainly keep it, even just after an edit", async () => {
    const rulesJson = JSON.stringify({ ...noRules, last: 1, leastDays: 40 });
    const lockByRules: Step<Fixture> = (r) => r.setDestination("a", { kind: "s3", rulesJson });
    const fixture = await swept({ "old@a": {} }, inTurn(listed, lockByRules, edit(0)));
    expect(await fixture.copy("old@a")).toMatchObject({ lockedUntil: daysAgo(-10) });
  });

  it("loses its row when both it and its snapshot are deleted", async () => {
    const fixture = await swept({ "old@a": { ...outlived, state: "expired", copiedAt: null } }, nothing);
    expect(await fixture.copies.find("old@a")).toBeNull();
  });
});

describe("a copy that can't be deleted", () => {
  const lock =
    (until: Date): Step<Fixture> =>
    (r) =>
      Object.assign(r.hooks, { readLock: async () => ({ until, isFinal: false }) });
  const again = {
    state: "good",
    checkedAt: null,
    nextTryAt: ago(-hourMs),
    text: expect.not.stringMatching(/lock/),
  };
  const locked = {
    state: "good",
    lockedUntil: ago(-1),
    nextTryAt: null,
    text: expect.stringMatching(/its lock/),
  };
  const stopMeanwhile: Step<Fixture> = (r) => {
    r.hooks.beforeDeletion = () => Promise.reject(r.stop());
  };

  it.each<[string, Step<Fixture>, object]>([
    ["is verified again before the next attempt", nothing, again],
    ["is verified again if its lock has ended", lock(ago(0)), again],
    ["waits for a lock that someone has extended", lock(ago(-1)), locked],
    ["doesn't become good if it was damaged", old({ state: "damaged" }), { state: "damaged" }],
    [
      "doesn't count as good after a stop, because it may be gone",
      stopMeanwhile,
      { state: "expired", copiedAt: daysAgo(30) },
    ],
    [
      "isn't missed later if the failure came after the deletion",
      (r) => {
        r.hooks.beforeDeletion = (name) => rm(r.copyFile(name)).then(() => Promise.reject(new Error("busy")));
      },
      { state: "expired", copiedAt: daysAgo(30) },
    ],
    [
      "doesn't count as good if its folder hangs, because the deletion can still happen",
      (r) => Object.assign(r.hooks, { beforeDeletion: noResponse }),
      { state: "expired", copiedAt: daysAgo(30) },
    ],
  ])("%s", async (_, change, row) => {
    const fixture = await swept({ "old@a": outlived }, inTurn(refuse("old@a"), change));
    expect(await fixture.copy("old@a")).toMatchObject(row);
  });
});

describe("a running sweep", () => {
  const many = (count: number) =>
    Object.fromEntries(
      Object.entries(series(count, "@a"))
        .reverse()
        .map(([id, at]) => [id, { ...at, ...outlived }]),
    );
  const meanwhile =
    (change: Step<Fixture>): Step<Fixture> =>
    (r) => {
      r.hooks.beforeDeletion = (name) => name === "00@a" && change(r);
    };

  it.each<[string, Step<Fixture>, string[]]>([
    ["nothing happens", nothing, []],
    ["Snapkeep stops", (r) => r.stop(), ["01@a", "02@a"]],
    ["the destination is put on hold", (r) => r.setDestination("a", { heldFor: "shared" }), ["01@a", "02@a"]],
    ["many records are removed", empty, ["01@a", "02@a"]],
    ["the next copy is no longer listed", (r) => r.copies.remove("01@a"), ["01@a"]],
    ["the next snapshot is listed again", (r) => r.addSnapshots({ "01": { awayAt: ago(0) } }), ["01@a"]],
  ])("deletes the oldest first, and keeps the copies that must stay if %s", async (_, change, left) => {
    expect((await swept(many(3), meanwhile(change))).filesIn("a")).toEqual([...left, "new@a"]);
  });

  it("applies the rules again after 50 deletions, because the latest copy may be damaged", async () => {
    const damage = meanwhile((r) => r.setCopy("new@a", { state: "damaged" }));
    expect((await swept(many(51), damage)).filesIn("a")).toEqual(["50@a", "new@a"]);
  });

  it("continues after 50 copies that must stay", async () => {
    const ids = Object.keys(series(50));
    const awayAll: Step<Fixture> = (r) =>
      r.addSnapshots(Object.fromEntries(ids.map((id) => [id, { state: "deleting" }])));
    expect((await swept(many(51), awayAll)).filesIn("a")).not.toContain("50@a");
  });

  it.each([
    [4, false],
    [5, true],
  ])("after %i failed deletions leaves the next copy alone: %s", async (count, stays) => {
    const fixture = await swept(many(6), refuse(...Object.keys(series(count, "@a"))));
    expect(fixture.filesIn("a").includes("05@a")).toBe(stays);
  });
});

describe("before copying, a missing copy", () => {
  const waiting = { state: "waiting", copiedAt: null } as const;
  const expired = { state: "expired", copiedAt: null } as const;
  const keepTwo: Step<Fixture> = (r) => r.setDestination("a", keepLast(2));
  const justChecked: Step<Fixture> = (r) => r.sweep();
  const encrypt: Step<Fixture> = (r) => r.setDestination("a", { sealedKeys: "keys" });

  it.each<[string, CopyChange, Step<Fixture>, string]>([
    ["is skipped if the destination's rules would delete it", waiting, ownRules, "expired"],
    ["is skipped also between two checks", waiting, inTurn(ownRules, justChecked), "expired"],
    ["is read if its file exists, whatever the rules say", { state: "waiting" }, ownRules, "waiting"],
    ["isn't encrypted while the database may be outdated", {}, inTurn(encrypt, outdate), "good"],
    ["is created if they keep it", waiting, keepTwo, "waiting"],
    ["is created if there are no such rules", waiting, nothing, "waiting"],
    ["is created again if new rules want it", expired, keepTwo, "waiting"],
    ["is created again if a loss keeps its snapshot", expired, inTurn(ownRules, notice), "waiting"],
    ["is only created again at the next check", expired, inTurn(keepTwo, justChecked), "expired"],
    ["isn't created again if no rule wants it", expired, ownRules, "expired"],
    ["is planned in encrypted form if the destination got keys", {}, encrypt, "waiting"],
    ["is only planned in encrypted form at the next check", {}, inTurn(encrypt, justChecked), "good"],
    ["isn't planned if a good one exists", {}, nothing, "good"],
  ])("%s", async (_, copy, change, state) => {
    const fixture = await fixtureWith({ "old@a": copy });
    await fixture.addSnapshots({ old: {} });
    await change(fixture);
    await fixture.plan();
    expect(await fixture.copy("old@a")).toMatchObject({ state });
  });
});
