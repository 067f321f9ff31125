import { afterAll, beforeAll, expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { copyFactsFromAuditLog } from "#core/runtime/database/audit-facts-store.ts";
import { openPipelineFixture, type PipelineFixture } from "#testing/fixtures/pipeline-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { openTestDatabase } from "#testing/test-records.ts";
import { sharedSnapshotWaitMs, snapshotsPerTokenHour, unsharedSnapshotsPerHour } from "./names.ts";

let fixture: PipelineFixture;
beforeAll(async () => {
  fixture = await openPipelineFixture();
  await fixture.write({ "a/x": "1", "b/x": "1" });
});
afterAll(() => fixture?.close());

it("a folder's token takes consistent, unpinned snapshots, twelve an hour, and failed ones don't count", async () => {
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
  expect(await refusal(fixture.take(token))).toMatch(/^rate_limited: A folder's token can take 12/);
  expect(await refusal(fixture.take(await fixture.createFolderToken("a/")))).toBe("ok");
  fixture.jumpAhead(hourMs);
  expect(await refusal(fixture.take(token))).toBe("ok");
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
  const [token, stranger] = [await fixture.createFolderToken("a/"), await fixture.createFolderToken("a/")];
  await fixture.write({ "a/x": "7" });
  const { id } = await fixture.snapkeep.execute("folders.takeSnapshot", { note: "deploy 7" }, token);
  await fixture.waitForSnapshot(id, token);
  const readLogs = async () =>
    Promise.all(
      [token, stranger].map(async (caller) =>
        JSON.stringify(await fixture.readLog({ folder: "a/" }, caller)).includes("deploy 7"),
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
