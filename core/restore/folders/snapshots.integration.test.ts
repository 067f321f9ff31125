import { afterAll, beforeAll, expect, it } from "vitest";
import { concurrencyLimits } from "#core/kernel/operations/limits.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { planReplacedAfterMs } from "#core/restore/partial/names.ts";
import { copyFactsFromAuditLog } from "#core/runtime/database/audit-facts-store.ts";
import { openPipelineFixture, type PipelineFixture } from "#testing/fixtures/pipeline-fixture.ts";
import { openTestDatabase } from "#testing/test-records.ts";
import {
  sharedSnapshotWaitMs,
  snapshotsPerTokenHour,
  unsharedSnapshotsAtOnce,
  unsharedSnapshotsPerHour,
} from "./names.ts";

let fixture: PipelineFixture;
beforeAll(async () => {
  fixture = await openPipelineFixture();
  await fixture.write({ "a/x": "1", "b/x": "1" });
});
afterAll(() => fixture?.close());

it("a folder's token takes consistent, unpinned snapshots, shares those beyond twelve an hour, and failed ones don't count", async () => {
  const token = await fixture.createFolderToken("a/");
  await fixture.proxy.use(
    { kind: "answer-at-once", status: 500, text: "server-7 is sad" },
    { path: /^\/v1\/snapshot/ },
  );
  const failed = await fixture.waitForSnapshot(await fixture.take(token), token);
  expect(failed).toMatchObject({ state: "failed", failureText: expect.not.stringContaining("server-7") });
  await fixture.proxy.clear();
  for (let count = 0; count < snapshotsPerTokenHour; count += 1) await fixture.take(token);
  expect((await fixture.snapkeep.listRows())[0]).toMatchObject({
    source: "api",
    mode: "consistent",
    pinned: false,
  });
  const { execute } = fixture.snapkeep;
  const { id } = await execute("folders.takeSnapshot", {}, token);
  expect((await execute("folders.getSnapshot", { id }, token)).state).toBe("waiting");
  expect(await execute("folders.takeSnapshot", {}, token)).toEqual({ id });
  expect(await fixture.take(await fixture.createFolderToken("a/"))).not.toBe(id);
  fixture.jumpAhead(30_000);
  expect((await fixture.waitForSnapshot(id, token)).state).toBe("verified");
  fixture.jumpAhead(hourMs);
  await fixture.take(token, "its own");
  expect((await fixture.snapkeep.listRows())[0]).toMatchObject({ note: "its own" });
});

it("if more tokens ask at once than can have a request in progress, none is refused, and the later ones share a snapshot", async () => {
  const tokens = await Array.fromAsync({ length: concurrencyLimits.folderRole.all + 1 }, () =>
    fixture.createFolderToken("a/"),
  );
  const allAsked = Promise.withResolvers<void>();
  await fixture.proxy.use(
    { kind: "at-response-byte", atByte: 0, run: () => allAsked.promise },
    { path: /^\/v1\/snapshot/, times: 1 },
  );
  const answers = await Promise.all(
    tokens.map((token) => fixture.snapkeep.execute("folders.takeSnapshot", {}, token)),
  ).finally(allAsked.resolve);
  const ids = new Set(answers.map(({ id }) => id));
  expect(ids.size).toBe(unsharedSnapshotsAtOnce + 1);
  // The shared snapshot's wait begins after the commit.
  await expect
    .poll(
      async () => {
        fixture.jumpAhead(1_000);
        return (await fixture.snapkeep.listRows()).filter(
          ({ id, state }) => ids.has(id) && state === "verified",
        ).length;
      },
      { timeout: 60_000 },
    )
    .toBe(ids.size);
});

it("retention keeps such a snapshot for a day, whatever its rules", async () => {
  const { execute } = fixture.snapkeep;
  const id = await fixture.take(await fixture.createFolderToken("a/"));
  const usersId = await fixture.take();
  await fixture.take();
  await execute(
    "retention.save",
    { ...fixture.dc, last: 1, leastDays: 0, enabled: true },
    { kind: "system", name: "test" },
  );
  const readReasons = async (snapshotId: string) =>
    (await execute("retention.why", { id: snapshotId })).reasons;
  const { takenAt } = await fixture.waitForSnapshot(id);
  const until = new Date(Date.parse(takenAt ?? "") + dayMs).toISOString();
  expect(await readReasons(id)).toMatchObject([{ by: "pipeline", until }]);
  expect(await readReasons(usersId)).toEqual([]);
});

it("after a hundred snapshots from tokens in an hour, callers share the next one, which is each one's own", async () => {
  fixture.jumpAhead(hourMs);
  let token = await fixture.createFolderToken("a/");
  for (let count = 0; count < unsharedSnapshotsPerHour; count += 1) {
    if (count % snapshotsPerTokenHour === 0) token = await fixture.createFolderToken("a/");
    await fixture.take(token);
  }
  const first = await fixture.createFolderToken("a/");
  const second = await fixture.createFolderToken("b/");
  const { execute } = fixture.snapkeep;
  const { id } = await execute("folders.takeSnapshot", { note: "private" }, first);
  await fixture.write({ "b/x": "written before the second call" });
  expect(await execute("folders.takeSnapshot", {}, second)).toEqual({ id });
  expect((await execute("folders.getSnapshot", { id }, second)).state).toBe("waiting");
  fixture.jumpAhead(sharedSnapshotWaitMs);
  expect((await fixture.waitForSnapshot(id, second)).state).toBe("verified");

  await fixture.write({ "b/x": "deployed", "b/new": "1" });
  expect((await fixture.apply((await fixture.plan("b/", id, second)).id, second)).state).toBe("applied");
  expect(await fixture.readValues("b/")).toEqual({ "b/x": "written before the second call" });
  expect(JSON.stringify(await fixture.readLog({ folder: "b/" }, second))).not.toContain("private");
  const entries = (await fixture.snapkeep.auditRows()).filter(
    (entry) => entry.action === "snapshot.take" && entry.targetId === id,
  );
  expect(entries.map(({ outcome }) => outcome).sort()).toEqual(["intent", "intent", "ok", "ok"]);
});

it("a token reads its own note from the snapshot's request, which the upgrade takes from the audit log", async () => {
  fixture.jumpAhead(hourMs);
  const [token, stranger] = [await fixture.createFolderToken("a/"), await fixture.createFolderToken("a/b/")];
  await fixture.write({ "a/b/x": "7" });
  const { id } = await fixture.snapkeep.execute("folders.takeSnapshot", { note: "deploy 7" }, token);
  await fixture.waitForSnapshot(id, token);
  const readLogs = async () =>
    Promise.all(
      [token, stranger].map(async (caller) =>
        JSON.stringify(await fixture.readLog({ folder: "a/b/" }, caller)).includes("deploy 7"),
      ),
    );
  expect(await readLogs()).toEqual([true, false]);

  const db = await openTestDatabase(fixture.snapkeep.dataFolder);
  await db.prisma.snapshotRequest.deleteMany();
  expect(await readLogs()).toEqual([false, false]);
  await copyFactsFromAuditLog({ db });
  await copyFactsFromAuditLog({ db });
  expect(await db.prisma.snapshotRequest.findMany({ where: { snapshotId: id } })).toMatchObject([
    { folder: "a/", note: "deploy 7" },
  ]);
  await db.close();
  expect(await readLogs()).toEqual([true, false]);
});

it("a token's new plan replaces its unused one after ten minutes, and the token reads why", async () => {
  const [token, stranger] = [await fixture.createFolderToken("a/"), await fixture.createFolderToken("a/")];
  const id = await fixture.take(token);
  await fixture.write({ "a/x": "bad" });
  const [unused, strangers] = [await fixture.plan("a/", id, token), await fixture.plan("a/", id, stranger)];
  fixture.jumpAhead(planReplacedAfterMs);
  const latest = await fixture.plan("a/", id, token);
  expect(await fixture.waitForRevert(unused.id, token)).toMatchObject({
    state: "failed",
    outcomeText: "A newer plan for this folder has replaced this one. No data was changed.",
    rows: [],
  });
  expect((await fixture.waitForRevert(strangers.id, stranger)).state).toBe("planned");
  expect((await fixture.apply(latest.id, token)).state).toBe("applied");
});

it("a token's old request is only forgotten once its snapshot and the copies are gone", async () => {
  const token = await fixture.createFolderToken("a/");
  const ids = [await fixture.take(token), await fixture.take(token), await fixture.take(token)];
  const [listedId = "", copiedId = "", goneId = ""] = ids;
  for (const id of [copiedId, goneId])
    await fixture.snapkeep.execute("snapshots.delete", { id }, { kind: "system", name: "test" });
  const db = await openTestDatabase(fixture.snapkeep.dataFolder);
  await db.prisma.copy.create({
    data: {
      id: "copy",
      destinationId: "d",
      snapshotId: copiedId,
      clusterName: "prod",
      takenAt: new Date(),
      objectName: "copy",
      bytes: 1,
      sha256: "",
      state: "good",
    },
  });
  fixture.jumpAhead(dayMs + hourMs);
  await fixture.take(token);
  const requests = await db.prisma.snapshotRequest.findMany({
    where: { snapshotId: { in: ids } },
    orderBy: { at: "asc" },
  });
  await db.close();
  expect(requests.map(({ snapshotId }) => snapshotId)).toEqual([listedId, copiedId]);
});
