import { rmSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { newSnapshotId } from "#core/kernel/ids.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { createSystemSubject } from "#core/platform/audit/index.ts";
import { copyFactsFromAuditLog } from "#core/runtime/database/audit-facts-store.ts";
import { ago, daysAgo, inTurn, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { administrator } from "#testing/runtime.ts";
import { createCopyChecks } from "./checks.ts";

type Fixture = Awaited<ReturnType<typeof openFixture>>;
const newFixture = prepareRetentionFixtures();

/** The archive of `s` exists only as the copy `s@a`, which was last read 30 days ago. */
async function openFixture() {
  const fixture = await newFixture();
  await fixture.addDestinations({ a: {}, b: {} });
  await fixture.addSnapshots({ s: { awayAt: ago(0) } });
  await fixture.addCopies({ "s@a": {} });
  const checks = createCopyChecks({
    ...fixture,
    store: fixture.copies,
    locks: { readLockColumns: async () => ({}) },
  });
  const hooks = { whileReading: (): unknown => null };
  async function check(): Promise<void> {
    const driver = await fixture.open("a", (whole) => ({
      ...whole,
      async open(name) {
        const source = await whole.open(name);
        await Promise.resolve(hooks.whileReading()).catch((error: unknown) => {
          source?.destroy();
          throw error;
        });
        return source;
      },
    }));
    await checks.verifyCopyAndSaveResult(await fixture.destination("a"), driver, await fixture.copy("s@a"));
  }
  return { ...fixture, hooks, checks, check };
}

const nothing = () => null;
const removeFile: Step<Fixture> = (r) => rmSync(r.copyFile("s@a"));
const refuse: Step<Fixture> = (r) => {
  r.hooks.whileReading = () => Promise.reject(new Error("denied"));
};
const failAnHourAgo = inTurn<Fixture>(
  refuse,
  (r) => r.check(),
  (r) => r.pass(hourMs),
);
const expireMeanwhile: Step<Fixture> = (r) => {
  r.hooks.whileReading = () => r.setCopy("s@a", { state: "expired" });
};

describe("after a check, a copy and its snapshot", () => {
  it.each<[string, string, string, Step<Fixture>]>([
    ["good", "verified", "it is intact", nothing],
    ["gone", "corrupt", "it is missing", removeFile],
    ["gone", "verified", "another one is good", inTurn(removeFile, (r) => r.addCopies({ "s@b": {} }))],
    [
      "gone",
      "verified",
      "another one wasn't read yet",
      inTurn(removeFile, (r) => r.addCopies({ "s@b": { state: "waiting" } })),
    ],
    ["good", "verified", "reading fails once", inTurn(refuse, (r) => r.pass(dayMs))],
    ["unreadable", "corrupt", "it fails again an hour later", failAnHourAgo],
    [
      "unreadable",
      "corrupt",
      "it fails, and the check is more than a day late",
      inTurn(refuse, (r) => r.pass(dayMs + 1)),
    ],
    ["good", "verified", "it fails again at once", inTurn(refuse, (r) => r.check())],
    ["good", "verified", "Snapkeep stops", inTurn(failAnHourAgo, (r) => r.stop())],
    [
      "good",
      "verified",
      "it can be read again",
      (r) => r.setCopy("s@a", { state: "unreadable", checkedAt: daysAgo(99) }),
    ],
    // Another destination may be about to delete its own copy, because this one seems to be good.
    ["expired", "verified", "its destination deletes it while it is read", expireMeanwhile],
    ["expired", "verified", "its destination has just deleted it", inTurn(removeFile, expireMeanwhile)],
  ])("are %s and %s if %s", async (copy, snapshot, _, change) => {
    const fixture = await openFixture();
    await change(fixture);
    await fixture.check();
    expect([(await fixture.copy("s@a")).state, (await fixture.snapshots.get("s")).state]).toEqual([
      copy,
      snapshot,
    ]);
  });
});

it.each([
  ["good", false],
  ["waiting", true],
])(
  "before a deletion, a copy that was just read is %s (hidden in a versioned bucket: %s)",
  async (state, isHidden) => {
    const fixture = await openFixture();
    await fixture.setCopy("s@a", { version: "1" });
    await fixture.check();
    const versions = {
      isHidden: async () => isHidden,
      findCurrent: async () => null,
      async *listHidden() {},
    };
    const driver = await fixture.open("a", (whole) => ({ ...whole, versions }));
    expect(
      await fixture.checks.verifyBeforeDeletion(
        await fixture.destination("a"),
        driver,
        await fixture.copy("s@a"),
      ),
    ).toBe(!isHidden);
    expect(await fixture.copy("s@a")).toMatchObject({ state });
  },
);

describe("after a check, the copy of a deleted snapshot", () => {
  const retention: Caller = { kind: "system", name: "retention" };
  const token: Caller = { ...administrator, kind: "token", tokenId: "t", makerId: null };
  const idOf = async (r: Fixture) => (await r.copy("s@a")).snapshotId;
  const deletedBy =
    (caller: Caller, outcome: "ok" | "failed" = "ok"): Step<Fixture> =>
    async (r) => {
      const target = { id: await idOf(r), label: "s" };
      await r.audit.write(
        { ...createSystemSubject({ action: "snapshot.delete", by: "", target }), caller },
        outcome,
      );
      // As if an earlier version had deleted it.
      const deletion = { id: target.id, at: ago(0), isManual: false };
      await r.db.prisma.deletion.upsert({ where: { id: target.id }, create: deletion, update: deletion });
      await copyFactsFromAuditLog(r);
    };
  const byUser = deletedBy(administrator);
  const bringBack: Step<Fixture> = async (r) => r.addSnapshots({ [await idOf(r)]: {} });

  it.each<[string, string, Step<Fixture>[]]>([
    ["forgotten", "a user has deleted both", [byUser, removeFile]],
    ["forgotten", "the user had an API token", [deletedBy(token), removeFile]],
    ["good", "it still exists", [byUser]],
    ["damaged", "it was changed", [byUser, (r) => r.damage(r.copyFile("s@a"))]],
    ["gone", "the snapshot is back in the history", [byUser, bringBack, removeFile]],
    ["gone", "retention has deleted the snapshot", [deletedBy(retention), removeFile]],
    ["gone", "retention has deleted it again", [byUser, deletedBy(retention), removeFile]],
    ["gone", "the user's deletion has failed", [deletedBy(administrator, "failed"), removeFile]],
    ["gone", "nothing says who deleted it", [removeFile]],
  ])("is %s if %s", async (state, _, steps) => {
    const fixture = await openFixture();
    // The audit log keeps the entries of earlier rows.
    await fixture.setCopy("s@a", { snapshotId: newSnapshotId(), leftAt: ago(0) });
    await inTurn(...steps)(fixture);
    await fixture.check();
    expect((await fixture.copies.find("s@a"))?.state ?? "forgotten").toBe(state);
  });
});
