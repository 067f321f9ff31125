import { rm } from "node:fs/promises";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { isRequestedForFoldersSql } from "#core/backup/snapshots/index.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { callConsul, fetchArchive } from "#testing/consul-http.ts";
import { noteSecret } from "#testing/evidence.ts";
import { deleteTree, readTree, writeKeys } from "#testing/fixtures/partial-restore-fixture.ts";
import { openPipelineFixture, type PipelineFixture } from "#testing/fixtures/pipeline-fixture.ts";
import { restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { runPeriodically } from "#testing/periodic-rounds.ts";
import { refusal } from "#testing/refusal.ts";
import { administrator, startRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { uploadArchive } from "#testing/upload-archive.ts";

runPeriodically("restore requests");

let fixture: PipelineFixture;
beforeAll(async () => {
  fixture = await openPipelineFixture();
});
afterEach(() => fixture.proxy.clear());
afterAll(() => fixture?.close());

/** A folder with its own token and snapshot, and a deploy after that. */
async function deploy(folder: string) {
  await fixture.write({ [`${folder}level`]: "info", [`${folder}flags/old`]: "true", [`${folder}url`]: "db" });
  const token = await fixture.createFolderToken(folder);
  const id = await fixture.take(token);
  const before = await fixture.readValues(folder);
  await deleteTree(fixture.target, `${folder}flags/`);
  await fixture.write({ [`${folder}level`]: "debug", [`${folder}flags/new`]: "true" });
  return { token, id, before, deployed: await fixture.readValues(folder) };
}

async function acquireLock(key: string): Promise<void> {
  const { ID } = await callConsul<{ ID: string }>(fixture.target, "PUT", "/v1/session/create", {});
  await callConsul(fixture.target, "PUT", `/v1/kv/${key}?acquire=${ID}`, "holder");
}

const listPath = (folder: string) => new RegExp(`^/v1/kv/${folder}\\?recurse`);

describe("a revert", () => {
  it("restores and deletes in its folder alone, and its undo brings the deploy back", async () => {
    await fixture.write({ "shop-admin/level": "info", shop: "a key" });
    const { token, id, before, deployed } = await deploy("shop/");
    await fixture.write({ "shop-admin/level": "warn", "shop-admin/new": "1", ...fixture.slashedKeys });
    const readOthers = async () =>
      [...(await readTree(fixture.target))].filter(([key]) => !key.startsWith("shop/"));
    const others = await readOthers();

    const plan = await fixture.plan("shop/", id, token);
    expect(plan.rows.map(({ action, text }) => `${action} ${text}`)).toEqual([
      "create shop/flags/old",
      "update shop/level",
      "delete shop/flags/new",
    ]);
    expect(await fixture.readValues("shop/")).toEqual(deployed);
    expect(await fixture.apply(plan.id, token)).toMatchObject({ state: "applied", missing: { count: 0 } });
    expect(await fixture.readValues("shop/")).toEqual(before);
    expect(await readOthers()).toEqual(others);
    expect(
      (await fixture.snapkeep.auditRows()).findLast(({ action }) => action === "recovery.apply"),
    ).toMatchObject({
      actorName: "api:ci",
      outcome: "ok",
      reason: "smoke test failed",
      targetId: plan.id,
    });

    await fixture.snapkeep.execute("recoveries.undo", { id: plan.id, reason: "it was fine" });
    expect((await fixture.waitForRevert(plan.id)).state).toBe("undone");
    expect(await fixture.readValues("shop/")).toEqual(deployed);
  });

  it("leaves a key to the user who has deleted it first, so that its undo doesn't bring that key back", async () => {
    const { token, id, before, deployed } = await deploy("leak/");
    await fixture.write(
      Object.fromEntries(Array.from({ length: 40 }, (_, at) => [`leak/secret/${at}`, "x"])),
    );
    const plan = await fixture.plan("leak/", id, token);
    await deleteTree(fixture.target, "leak/secret/");
    expect((await fixture.apply(plan.id, token)).state).toBe("applied");
    expect(await fixture.readValues("leak/")).toEqual(before);
    await fixture.snapkeep.execute("recoveries.undo", { id: plan.id, reason: "it was fine" });
    expect((await fixture.waitForRevert(plan.id)).state).toBe("undone");
    expect(await fixture.readValues("leak/")).toEqual(deployed);
  });

  it.each<[string, (folder: string) => Promise<unknown>]>([
    ["level", (folder) => fixture.write({ [`${folder}level`]: "hotfix" })],
    ["url", (folder) => fixture.write({ [`${folder}url`]: "DB" })],
    ["url", (folder) => writeKeys(fixture.target, [{ key: `${folder}url`, value: "db", flags: "1" }])],
    ["url", (folder) => deleteTree(fixture.target, `${folder}url`)],
    ["late", (folder) => fixture.write({ [`${folder}late`]: "1" })],
  ])("is partial and names %s, if someone writes it after the plan (%#)", async (name, write) => {
    const folder = `late-${crypto.randomUUID()}/`;
    const { token, id } = await deploy(folder);
    const plan = await fixture.plan(folder, id, token);
    await write(folder);
    const written = (await readTree(fixture.target, folder)).get(folder + name);
    expect(await fixture.apply(plan.id, token)).toMatchObject({
      state: "partial",
      missing: { count: 1, names: [folder + name] },
    });
    expect((await readTree(fixture.target, folder)).get(folder + name)).toEqual(written);
    const { rows } = await fixture.snapkeep.execute("folders.log", { folder }, token);
    expect(rows[0]).toMatchObject({ kind: "revert", isComplete: false, differingKeyCount: 1 });
  });

  it.each([12, 150])("names all %i keys that differ, also in the audit log", async (count) => {
    const folder = `differing-${count}/`;
    const { token, id } = await deploy(folder);
    const plan = await fixture.plan(folder, id, token);
    const names = Array.from({ length: count }, (_, at) => `${folder}late-${at}`).sort();
    await fixture.write(Object.fromEntries(names.map((name) => [name, "1"])));
    expect((await fixture.apply(plan.id, token)).missing).toEqual({ count, names });
    const entries = (await fixture.snapkeep.auditRows()).filter(({ targetId }) => targetId === plan.id);
    expect(
      JSON.stringify(entries)
        .match(/[\w/-]+(?= \(differs\))/g)
        ?.sort(),
    ).toEqual(names);
  });

  it("has an unknown result if the folder can't be listed afterwards, and only users read Consul's text", async () => {
    const { token, id } = await deploy("unlisted/");
    const plan = await fixture.plan("unlisted/", id, token);
    await fixture.proxy.use(
      { kind: "answer-at-once", status: 500, text: "server-7 is sad" },
      { path: listPath("unlisted/") },
    );
    const revert = await fixture.apply(plan.id, token);
    expect(revert).toMatchObject({ state: "interrupted", counts: { applied: 3 } });
    expect(JSON.stringify(revert)).not.toContain("server-7");
    expect((await fixture.waitForRevert(plan.id)).outcomeText).toContain("server-7");
    expect(JSON.stringify(await fixture.snapkeep.auditRows())).toContain("server-7");
  });

  it("names the locks that it leaves alone, and differs while a session holds a changed key of the snapshot", async () => {
    await acquireLock("locked/gone");
    const { token, id } = await deploy("locked/");
    await deleteTree(fixture.target, "locked/gone");
    await acquireLock("locked/new");
    await acquireLock("locked/url");
    const plan = await fixture.plan("locked/", id, token);
    expect(await fixture.apply(plan.id, token)).toMatchObject({
      state: "partial",
      missing: { count: 1, names: ["locked/url"] },
      locks: 2,
      lockNames: ["locked/gone", "locked/new"],
    });
    expect(await fixture.readValues("locked/")).toEqual({
      "locked/flags/old": "true",
      "locked/level": "info",
      "locked/new": "holder",
      "locked/url": "holder",
    });
  });

  it("writes a key of the snapshot that has become a released lock, and accepts a held one that matches", async () => {
    const { token, id, before } = await deploy("released/");
    const { ID } = await callConsul<{ ID: string }>(fixture.target, "PUT", "/v1/session/create", {});
    for (const verb of ["acquire", "release"])
      await callConsul(
        fixture.target,
        "PUT",
        `/v1/kv/released/level?flags=3304740253564472344&${verb}=${ID}`,
        "bad",
      );
    await callConsul(fixture.target, "PUT", `/v1/kv/released/url?acquire=${ID}`, "db");
    const plan = await fixture.plan("released/", id, token);
    expect(await fixture.apply(plan.id, token)).toMatchObject({ state: "applied", locks: 0 });
    expect(await fixture.readValues("released/")).toEqual(before);
  });

  it("of some keys writes and judges only those, and refuses a name that neither side has", async () => {
    const { token, id, deployed } = await deploy("söme/");
    expect(await fixture.plan("söme/", id, token, { only: ["level", "other/level"] })).toMatchObject({
      state: "failed",
      outcomeText: expect.stringContaining('has "söme/other/level"'),
    });
    const plan = await fixture.plan("söme/", id, token, { only: ["level", "söme/flags/new"] });
    await fixture.write({ "söme/late": "1" });
    expect(await fixture.apply(plan.id, token)).toMatchObject({
      state: "applied",
      only: ["söme/flags/new", "söme/level"],
      outcomeText: expect.stringContaining("other keys weren't compared"),
    });
    expect(await fixture.readValues("söme/")).toEqual({
      "söme/level": "info",
      "söme/url": "db",
      "söme/late": "1",
    });

    const retry = await fixture.plan("söme/", id, token, { only: ["level", "flags/new"] });
    expect(retry).toMatchObject({ state: "planned", rows: [] });

    await fixture.write(deployed);
    const second = await fixture.plan("söme/", id, token, { only: ["flags/new"] });
    await fixture.write({ "söme/flags/new": "again" });
    expect((await fixture.apply(second.id, token)).missing).toEqual({ count: 1, names: ["söme/flags/new"] });
  });

  it("of one change leaves out and names the keys that were changed again, and keeps later changes", async () => {
    await fixture.write({ "step/changed": "1", "step/deleted": "1", "step/repaired": "1" });
    const { token, id } = await deploy("step/");
    await fixture.write({ "step/changed": "2", "step/added": "2", "step/repaired": "2" });
    await deleteTree(fixture.target, "step/deleted");
    const change = await fixture.take(token);
    const later = {
      "step/changed": "3",
      "step/added": "3",
      "step/deleted": "3",
      "step/repaired": "1",
      "step/url": "3",
      "step/late": "3",
    };
    await fixture.write({ ...later, "step/level": "debug", "step/flags/new": "true" });
    const plan = await fixture.plan("step/", id, token, { change });
    expect(await fixture.apply(plan.id, token)).toMatchObject({
      state: "applied",
      change,
      leftOut: { count: 3, names: ["step/added", "step/changed", "step/deleted"] },
    });
    expect(await fixture.readValues("step/")).toEqual({
      ...later,
      "step/level": "info",
      "step/flags/old": "true",
    });
    expect(await refusal(fixture.plan("step/", change, token, { change: id }))).toContain("isn't later");
  });

  it("can be applied again after an outage before its first write, and keeps what was written since its plan", async () => {
    const { token, id, before } = await deploy("outage/");
    const plan = await fixture.plan("outage/", id, token);
    await fixture.proxy.use({ kind: "refuse-connections" });
    expect(await fixture.apply(plan.id, token)).toMatchObject({ state: "failed", isOutage: true });
    await fixture.proxy.clear();
    await fixture.write({ "outage/level": "hotfix" });
    expect(await fixture.apply(plan.id, token)).toMatchObject({
      state: "partial",
      isOutage: false,
      missing: { count: 1, names: ["outage/level"] },
    });
    expect(await fixture.readValues("outage/")).toEqual({ ...before, "outage/level": "hotfix" });
  });

  it("empties a folder after its first deploy, but only to a snapshot that was taken for that folder or one around it", async () => {
    const token = await fixture.createFolderToken("new/a/");
    const parentToken = await fixture.createFolderToken("new/");
    const takeFor = async (folder: string, caller = administrator as Caller) =>
      (
        await fixture.waitForSnapshot(
          (
            await fixture.snapkeep.execute("folders.takeSnapshot", { ...fixture.dc, folder }, caller)
          ).id,
        )
      ).id;
    expect(await refusal(takeFor("new/", token))).toMatch(/^forbidden/);
    const parentId = await fixture.take(parentToken);
    const subfolderId = await takeFor("new/b/", parentToken);
    const usersId = await takeFor("new/c/");
    const ownId = await fixture.take(token);
    await fixture.write({ "new/a/1": "bad", "new/b/1": "bad", "new/c/1": "bad" });
    expect((await fixture.plan("new/a/", subfolderId, token)).outcomeText).toContain("wasn't taken for it");
    expect((await fixture.plan("new/a/", parentId, token)).counts.delete).toBe(1);
    expect((await fixture.apply((await fixture.plan("new/a/", ownId, token)).id, token)).state).toBe(
      "applied",
    );
    await fixture.apply((await fixture.plan("new/b/", subfolderId, parentToken)).id, parentToken);
    expect(await fixture.readValues("new/")).toEqual({ "new/c/1": "bad" });
    expect((await fixture.plan("new/c/", usersId)).counts.delete).toBe(1);
    const expiringSql = `SELECT "id" FROM "Snapshot" WHERE "id" IN (?, ?) AND ${isRequestedForFoldersSql('"Snapshot"."id"')}`;
    expect(await askRecords(fixture.snapkeep.dataFolder, expiringSql, usersId, ownId)).toEqual([
      { id: ownId },
    ]);
  });

  it("never calls a folder without keys a match, reverts the others, and can be repeated", async () => {
    const token = await fixture.createFolderToken("typo/");
    const to = await fixture.take(token);
    await fixture.write({ "typo/first/a": "bad" });
    async function revert(...folders: string[]) {
      const { id } = await fixture.snapkeep.execute("folders.planRevert", { folders, to }, token);
      const plan = await fixture.waitForRevert(id, token);
      const { state, outcomeText } = plan.state === "planned" ? await fixture.apply(id, token) : plan;
      return `${state}: ${outcomeText}`;
    }
    expect(await revert("typo/frist/")).toMatch(/^failed: No such folder/);
    for (const attempt of ["first", "second"])
      expect(await revert("typo/first/", "typo/frist/"), attempt).toMatch(
        /^partial: The snapshot has no keys in typo\/frist\/, so/,
      );
    expect(await fixture.readValues("typo/")).toEqual({});
    await fixture.write({ "typo/first/a": "bad" });
    for (const attempt of ["first", "second"])
      expect(await revert("typo/first/"), attempt).toMatch(/^applied/);
  });

  it("says if a few large values need several transactions", async () => {
    const { token, id } = await deploy("large/");
    expect((await fixture.plan("large/", id, token)).isAtomic).toBe(true);
    for (const name of ["a", "b", "c"]) await fixture.write({ [`large/${name}`]: "x".repeat(150_000) });
    const largeId = await fixture.take(token);
    await deleteTree(fixture.target, "large/");
    expect((await fixture.plan("large/", largeId, token, { only: ["a", "b", "c"] })).isAtomic).toBe(false);
  });

  it("tells the folder role that Consul denied a write", async () => {
    const { token, id } = await deploy("cause/");
    const plan = await fixture.plan("cause/", id, token);
    await fixture.proxy.use(
      { kind: "answer-at-once", status: 403, text: "Permission denied" },
      { path: /^\/v1\/txn/ },
    );
    expect((await fixture.apply(plan.id, token)).outcomeText).toMatch(/^Nothing was written. Consul denies/);
  });

  it("waits for another restore with a conflict that can be retried", async () => {
    const first = await deploy("first/");
    const second = await deploy("second/");
    const firstPlan = await fixture.plan("first/", first.id, first.token);
    const secondPlan = await fixture.plan("second/", second.id, second.token);
    const held = await fixture.proxy.hold("answer", { path: listPath("first/") });
    const applying = fixture.apply(firstPlan.id, first.token);
    await held.reached;
    await expect(fixture.apply(secondPlan.id, second.token)).rejects.toMatchObject({
      code: "conflict",
      retryable: true,
    });
    held.release();
    await applying;
    expect((await fixture.apply(secondPlan.id, second.token)).state).toBe("applied");
  });

  it("to a time takes the latest verified snapshot up to then, and never an upload", async () => {
    const { token, id } = await deploy("timed/");
    await uploadArchive(fixture.snapkeep, await fetchArchive(fixture.target), fixture.dc);
    fixture.jumpAhead(3 * hourMs);
    await fixture.take(token);
    expect((await fixture.plan("timed/", "2h", token)).snapshotId).toBe(id);
    expect(await refusal(fixture.plan("timed/", "9w", token))).toMatch(
      /^not_found: dc1 has no verified snapshot/,
    );
    expect(await refusal(fixture.plan("timed/", "2026-07-23T03:00:00", token))).toMatch(
      /a time with its zone/,
    );
    expect(await refusal(fixture.plan("timed/", "2999-01-01T00:00:00Z", token))).toMatch(/in the future/);
  });
});

describe("a revert to a snapshot from before another restore", () => {
  /** The second deploy's snapshot has the first one's values. */
  async function overlap() {
    const folder = `${crypto.randomUUID()}/`;
    const { token, id: firstId, before, deployed } = await deploy(folder);
    const secondId = await fixture.take(token);
    await fixture.write({ [`${folder}level`]: "trace", [`${folder}url`]: "bad" });
    const revertFirst = async (keys = {}) =>
      fixture.apply((await fixture.plan(folder, firstId, token, keys)).id, token);
    return { folder, token, firstId, secondId, before, deployed, revertFirst };
  }

  it("is refused with that revert's snapshot, unless that is accepted", async () => {
    const { folder, token, firstId, secondId, before, deployed, revertFirst } = await overlap();
    await revertFirst();
    const plan = await fixture.plan(folder, secondId, token);
    expect(plan).toMatchObject({ state: "planned", earlierSnapshotId: firstId });
    expect(await refusal(fixture.apply(plan.id, token))).toContain(`Revert to ${firstId} instead`);
    expect(await fixture.readValues(folder)).toEqual(before);
    expect(await fixture.apply(plan.id, token, ["reverted"])).toMatchObject({
      state: "applied",
      earlierSnapshotId: null,
    });
    expect(await fixture.readValues(folder)).toEqual(deployed);
  });

  it("writes nothing if the other revert ends after its plan", async () => {
    const { folder, token, firstId, secondId, before, revertFirst } = await overlap();
    await fixture.write({ [`${folder}flags/old`]: "true" });
    const plan = await fixture.plan(folder, secondId, token);
    await revertFirst();
    expect(await fixture.apply(plan.id, token)).toMatchObject({
      state: "failed",
      earlierSnapshotId: firstId,
    });
    expect(await fixture.readValues(folder)).toEqual(before);
  });

  it("is refused if the snapshot was taken while the other revert was about to write", async () => {
    const { folder, token, firstId } = await overlap();
    const plan = await fixture.plan(folder, firstId, token);
    const held = await fixture.proxy.hold("answer", { path: /autopilot\/health/, times: 1 });
    const applying = fixture.apply(plan.id, token);
    await held.reached;
    const duringId = await fixture.take(token);
    held.release();
    await applying;
    expect((await fixture.plan(folder, duringId, token)).earlierSnapshotId).toBe(firstId);

    const ask = (sql: string, ...values: string[]) =>
      askRecords(fixture.snapkeep.dataFolder, `${sql} WHERE "id" = ?`, ...values, plan.id);
    const [row] = await ask(`SELECT "countsJson" FROM "Recovery"`);
    const { endedAtMs, revert, ...facts } = JSON.parse(String(row?.countsJson));
    const formerJson = JSON.stringify({ ...facts, revert: { ...revert, endedAtMs } });
    await ask(`UPDATE "Recovery" SET "countsJson" = ?`, formerJson);
    expect((await fixture.plan(folder, duringId, token)).earlierSnapshotId, "as 2.1 stored it").toBe(firstId);
  });

  it("isn't refused for keys that both snapshots agree on, or once the other revert is undone", async () => {
    const { folder, token, secondId, revertFirst } = await overlap();
    const { id } = await revertFirst();
    await fixture.snapkeep.execute("recoveries.undo", { id, reason: "it was fine" });
    await fixture.waitForRevert(id);
    expect((await fixture.plan(folder, secondId, token)).refusalText).toBeNull();
    await revertFirst();
    await fixture.write({ [`${folder}url`]: "bad" });
    expect((await fixture.plan(folder, secondId, token, { only: ["url"] })).refusalText).toBeNull();
  });

  it("sends no script to the snapshot of a revert of only some keys", async () => {
    const { folder, token, secondId, revertFirst } = await overlap();
    await revertFirst({ only: ["level"] });
    const plan = await fixture.plan(folder, secondId, token);
    expect(plan).toMatchObject({ refusalText: null, restoredSince: { writeCount: 1 } });
    expect(await fixture.apply(plan.id, token)).toMatchObject({
      state: "partial",
      missing: { names: [`${folder}level`] },
    });
    expect(await fixture.readValues(folder)).toMatchObject({
      [`${folder}level`]: "info",
      [`${folder}url`]: "db",
    });
  });

  async function restoreKeys(snapshotId: string, prefixes: string[]): Promise<string> {
    const { execute } = fixture.snapkeep;
    const selections = prefixes.map((prefix) => ({ prefix }));
    const { id } = await execute("recoveries.plan", { ...fixture.dc, snapshotId, selections });
    const waitForState = (state: string) =>
      expect.poll(async () => (await execute("recoveries.get", { id })).state).toBe(state);
    await waitForState("planned");
    await execute("recoveries.apply", { id, reason: "a repair" });
    await waitForState("applied");
    return id;
  }

  it.each(["before", "after"])(
    "keeps what a partial restore wrote %s its plan, and writes the rest",
    async (time) => {
      const { folder, token, firstId, secondId, deployed } = await overlap();
      const earlyPlan = time === "after" ? await fixture.plan(folder, secondId, token) : null;
      await restoreKeys(firstId, [`${folder}level`]);
      const { id } = earlyPlan ?? (await fixture.plan(folder, secondId, token));
      expect(await fixture.apply(id, token)).toMatchObject({
        state: "partial",
        causeText: expect.stringMatching(`^A partial restore at .* UTC undid .* "${folder}level"\\.`),
      });
      expect(await fixture.readValues(folder)).toEqual({ ...deployed, [`${folder}level`]: "info" });

      await fixture.write(deployed);
      const repeated = await fixture.apply((await fixture.plan(folder, secondId, token)).id, token);
      expect(repeated, "a doubtful key is no match").toMatchObject({
        state: "partial",
        missing: { count: 0 },
      });
      await fixture.write({ [`${folder}level`]: "info" });
      const plan = await fixture.plan(folder, secondId, token);
      expect(await fixture.apply(plan.id, token, ["reverted"])).toMatchObject({
        state: "applied",
        causeText: null,
      });
    },
  );

  it("doesn't count a partial restore that wrote the snapshot's own value, or that was undone", async () => {
    const { folder, token, firstId, secondId } = await overlap();
    await restoreKeys(firstId, [`${folder}url`]);
    const id = await restoreKeys(firstId, [`${folder}level`]);
    await fixture.snapkeep.execute("recoveries.undo", { id, reason: "it was fine" });
    await expect
      .poll(async () => (await fixture.snapkeep.execute("recoveries.get", { id })).state)
      .toBe("undone");
    expect((await fixture.plan(folder, secondId, token)).restoredSince).toBeNull();
  });

  it("leaves alone all that a partial restore has selected, if another host has its files", async () => {
    const { folder, token, firstId, secondId, deployed } = await overlap();
    const id = await restoreKeys(firstId, [`${folder}level`]);
    for (const ending of ["items", "results", "plan"])
      await rm(`${fixture.snapkeep.dataFolder}/recoveries/${id}.${ending}`);
    const plan = await fixture.plan(folder, secondId, token);
    expect((await fixture.apply(plan.id, token)).state).toBe("partial");
    expect(await fixture.readValues(folder)).toEqual({ ...deployed, [`${folder}level`]: "info" });
  });

  it("after a full restore, leaves alone the keys in which its source differs, or all if that is gone", async () => {
    const { folder, token, firstId, secondId } = await overlap();
    const { snapkeep } = fixture;
    await snapkeep.storeUsers(administrator);
    const restores = restoreWords(() => snapkeep, firstId);
    const { id } = await snapkeep.execute("restores.request", await restores.input());
    await snapkeep.execute("restores.approve", { id }, { ...administrator, userId: "u-bob", name: "bob" });
    expect((await restores.ended(id)).state).toBe("succeeded");
    await fixture.write({ [`${folder}url`]: "bad" });
    const changeRestore = (sql: string) =>
      askRecords(snapkeep.dataFolder, `UPDATE "Restore" SET ${sql} WHERE "id" = ?`, id);
    async function listWrittenKeys(): Promise<string[]> {
      const { rows } = await fixture.plan(folder, secondId, token);
      return rows
        .filter(({ isRestoredSince }) => !isRestoredSince)
        .map(({ text }) => text.slice(folder.length));
    }
    expect((await fixture.plan(folder, secondId, token)).causeText).toMatch(/^A full restore at/);
    expect(await listWrittenKeys()).toEqual(["url"]);
    await changeRestore(`"snapshotId" = 's-gone'`);
    expect(await listWrittenKeys()).toEqual([]);
    await changeRestore(`"snapshotTakenAt" = "finishedAt"`);
    expect(await listWrittenKeys(), "a newer source").toHaveLength(4);
    await changeRestore(`"originJson" = '{"kind":"other","source":null}'`);
    expect(await listWrittenKeys(), "a source from elsewhere").toEqual([]);
    const columns = `"state", "phase", "snapshotId", "clusterName", "datacenter", "reason", "byName", "startedAt", "bytesTotal", "correlationId"`;
    const rollbackSql = `INSERT INTO "Restore" ("id", "returnOf", ${columns}) SELECT 'r-back', "id", ${columns} FROM "Restore" WHERE "id" = ?`;
    await askRecords(snapkeep.dataFolder, rollbackSql, id);
    expect(await listWrittenKeys(), "after its rollback").toHaveLength(4);
  });
});

describe("a revert is refused", () => {
  const filtered = { "X-Consul-Results-Filtered-By-ACLs": "true" };
  it.each<[string, (folder: string) => Promise<unknown>, RegExp]>([
    ["unless nothing is wrong", async () => undefined, /^planned/],
    [
      "if Consul denies the list",
      (folder) =>
        fixture.proxy.use(
          { kind: "answer-at-once", status: 403, text: "Permission denied" },
          { path: listPath(folder) },
        ),
      /^failed: Consul denies/,
    ],
    [
      "if Consul filters the list",
      (folder) =>
        fixture.proxy.use({ kind: "change-response-headers", set: filtered }, { path: listPath(folder) }),
      /^failed: Consul denies/,
    ],
    [
      "if a gateway answers that there is no such list",
      (folder) =>
        fixture.proxy.use({ kind: "answer-at-once", status: 404, text: "" }, { path: listPath(folder) }),
      /^failed: Consul responded with an error/,
    ],
    [
      "if a name isn't UTF-8",
      (folder) => callConsul(fixture.target, "PUT", `/v1/kv/${folder}a%FF`, "1"),
      /^failed: .*UTF-8/,
    ],
    [
      "if a Vault was set up inside since",
      (folder) => fixture.write({ [`${folder}v/core/keyring`]: "1" }),
      /^failed: .*Vault/,
    ],
    [
      "if a Vault was set up around it since",
      (folder) => fixture.write({ [folder.replace("app/", "core/seal-config")]: "1" }),
      /^failed: .*Vault/,
    ],
  ])("%s", async (_, prepare, outcome) => {
    const folder = `${crypto.randomUUID()}/app/`;
    const { token, id } = await deploy(folder);
    await prepare(folder);
    const { state, outcomeText } = await fixture.plan(folder, id, token);
    await fixture.proxy.clear();
    await deleteTree(fixture.target, folder.replace("app/", ""));
    expect(`${state}: ${outcomeText}`).toMatch(outcome);
  });

  it("if the token's rules can hide an added key of this folder, also if Consul doesn't say so", async () => {
    const rules = `acl = "write"
      operator = "read"
      agent_prefix "" { policy = "read" }
      node_prefix "" { policy = "read" }
      key_prefix "" { policy = "write" }
      key_prefix "hidden-folder/secret/" { policy = "deny" }
      key "hidden-key/secret" { policy = "deny" }`;
    const { target } = fixture;
    const policy = await callConsul<{ ID: string }>(target, "PUT", "/v1/acl/policy", {
      Name: "narrow",
      Rules: rules,
    });
    const { SecretID } = await callConsul<{ SecretID: string }>(target, "PUT", "/v1/acl/token", {
      Policies: [{ ID: policy.ID }],
    });
    const narrow = await startRuntime({ consulAddress: target.httpAddress, token: noteSecret(SecretID) });
    onTestFinished(narrow.remove);
    const folders = ["hidden-folder/", "hidden-key/", "hidden-none/"];
    await fixture.write(Object.fromEntries(folders.map((folder) => [`${folder}a`, "1"])));
    const { id: to } = await narrow.execute("folders.takeSnapshot", fixture.dc);
    await expect
      .poll(async () => (await narrow.execute("folders.getSnapshot", { id: to })).state)
      .toBe("verified");
    await fixture.write({ "hidden-folder/secret/a": "1", "hidden-key/secret": "1" });
    for (const folder of folders) {
      const { id } = await narrow.execute("folders.planRevert", { ...fixture.dc, folder, to });
      await expect
        .poll(async () => (await narrow.execute("folders.getRevert", { id })).outcomeText)
        .toMatch(folder === "hidden-none/" ? /^0 to create/ : /can't read all/);
    }
  });

  it("if only the snapshot has a Vault around the folder or in it, or no keys there", async () => {
    await fixture.write({ "old/vault/core/keyring": "1", "old/vault/logical/a": "1" });
    const id = await fixture.take();
    await deleteTree(fixture.target, "old/");
    await fixture.write({ "fresh/a": "1" });
    for (const folder of ["old/", "old/vault/logical/"])
      expect((await fixture.plan(folder, id)).outcomeText).toContain("Vault's storage");
    expect(await fixture.plan("fresh/", id)).toMatchObject({
      state: "failed",
      outcomeText: expect.stringContaining("no keys"),
    });
  });

  it("for a snapshot of another cluster's dc1", async () => {
    const { token, id } = await deploy("twins/");
    await askRecords(
      fixture.snapkeep.dataFolder,
      `UPDATE "Snapshot" SET "clusterId" = 'c-other' WHERE "id" = ?`,
      id,
    );
    for (const caller of [token, administrator])
      expect(await refusal(fixture.plan("twins/", id, caller))).toBe(
        `not_found: This cluster's dc1 has no snapshot ${id}.`,
      );
  });
});

describe("with approvals", () => {
  const listRequests = async () => (await fixture.snapkeep.execute("approvals.list", {})).waiting;

  it.each(["its own snapshot after a day", "a user's own snapshot"])(
    "deletions wait for a revert to %s, and the approval applies it",
    async (situation) => {
      const folder = `${crypto.randomUUID()}/`;
      const { token, id, before, deployed } = await deploy(folder);
      if (situation.endsWith("a day")) fixture.jumpAhead(dayMs + 1_000);
      const caller = situation.startsWith("its") ? token : administrator;
      await fixture.snapkeep.storeUsers(administrator);
      const plan = await fixture.plan(folder, id, caller);
      expect(plan.approvalText).toContain("deletes keys");
      expect(await fixture.apply(plan.id, caller)).toMatchObject({
        state: "planned",
        requestState: "waiting",
      });
      await fixture.apply(plan.id, caller);
      expect(await fixture.readValues(folder)).toEqual(deployed);
      const [request, ...repeated] = await listRequests();
      expect([request?.text, repeated]).toEqual([expect.stringContaining(`in ${folder}`), []]);

      const approver = { ...administrator, userId: "u-bob", name: "bob" };
      await fixture.snapkeep.execute("approvals.agree", { id: request?.id ?? "" }, approver);
      expect(await fixture.waitForRevert(plan.id, caller)).toMatchObject({
        state: "applied",
        requestState: "approved",
      });
      expect(await fixture.readValues(folder)).toEqual(before);
    },
  );

  it("a token's new request replaces its earlier one, its approval ends those of others, and the token's log names it", async () => {
    const { id } = await deploy("twice/");
    fixture.jumpAhead(dayMs + 1_000);
    const token = await fixture.createFolderToken("twice/");
    const requestRevert = async (caller: typeof token) => {
      const plan = await fixture.plan("twice/", id, caller);
      await fixture.apply(plan.id, caller);
      return plan.id;
    };
    const replacedId = await requestRevert(token);
    const planId = await requestRevert(token);
    const [request] = await listRequests();
    await requestRevert(await fixture.createFolderToken("twice/"));
    expect(await listRequests()).toHaveLength(2);
    expect(
      (await fixture.snapkeep.execute("recoveries.get", { id: replacedId })).request?.decision,
    ).toMatchObject({
      byName: "Snapkeep",
      reason: "The request is outdated. A newer request for this folder has replaced it.",
    });

    const approver = { ...administrator, userId: "u-bob", name: "bob" };
    await fixture.snapkeep.execute("approvals.agree", { id: request?.id ?? "" }, approver);
    await fixture.waitForRevert(planId, token);
    await expect.poll(listRequests).toEqual([]);
    const { rows } = await fixture.snapkeep.execute("folders.log", { folder: "twice/" }, token);
    // The full restores of other tests are in every folder's log.
    expect(rows.filter((row) => row.type === "restore" && row.kind !== "full")).toMatchObject([
      { byName: token.name },
    ]);
  });

  it("the list of restores has the plans that were applied or requested, and no others", async () => {
    const { token, id } = await deploy("listed/");
    const ids: string[] = [];
    for (const caller of [token, administrator, token])
      ids.push((await fixture.plan("listed/", id, caller)).id);
    const [, requestedId = "", appliedId = ""] = ids;
    await fixture.apply(requestedId);
    await fixture.snapkeep.execute("approvals.decline", { id: (await listRequests())[0]?.id ?? "" });
    await fixture.apply(appliedId, token);
    const { rows } = await fixture.snapkeep.execute("recoveries.list", {
      snapshotId: id,
      withoutUnused: true,
    });
    expect(rows.map((row) => row.id)).toEqual([appliedId, requestedId]);
    for (let count = 0; count < 3; count += 1) await fixture.plan("listed/", id, token);
    const page = await fixture.snapkeep.execute("recoveries.list", {
      snapshotId: id,
      withoutUnused: true,
      limit: 1,
    });
    expect(page).toMatchObject({ rows: [{ id: appliedId }], nextCursor: expect.any(String) });
  });

  it("a user doesn't inherit the exception by applying a token's plan", async () => {
    const { token, id } = await deploy("inherited/");
    const plan = await fixture.plan("inherited/", id, token);
    const input = { id: plan.id, reason: "a test" };
    expect(await refusal(fixture.snapkeep.execute("recoveries.apply", input))).toContain("must approve");
  });

  it("each token has its own fifth of the keys, without the reverts to its own snapshots", async () => {
    await deleteTree(fixture.target, "");
    const writeKeysIn = (folder: string, count: number, value: string) =>
      fixture.write(Object.fromEntries(Array.from({ length: count }, (_, at) => [`${folder}${at}`, value])));
    await writeKeysIn("a/", 50, "old");
    await writeKeysIn("b/", 50, "old");
    const tokens = {
      "a/": await fixture.createFolderToken("a/"),
      "b/": await fixture.createFolderToken("b/"),
    };
    const ownId = await fixture.take(tokens["a/"]);
    const usersId = await fixture.take();
    async function revertKeys(folder: "a/" | "b/", count: number, to: string): Promise<string> {
      await writeKeysIn(folder, count, "new");
      return (await fixture.apply((await fixture.plan(folder, to, tokens[folder])).id, tokens[folder])).state;
    }
    expect(await revertKeys("a/", 50, ownId)).toBe("applied");
    expect(await revertKeys("a/", 15, usersId)).toBe("applied");
    expect(await revertKeys("b/", 15, usersId)).toBe("applied");
    expect(await revertKeys("a/", 6, usersId)).toBe("planned");
  });
});

it("a revert that Snapkeep was killed in has an unknown result, even if all of its writes are done", async () => {
  const { token, id } = await deploy("killed/");
  const revert = await fixture.apply((await fixture.plan("killed/", id, token)).id, token);
  const { dataFolder } = fixture.snapkeep;
  await fixture.snapkeep.stop();
  await askRecords(dataFolder, `UPDATE "Recovery" SET "state" = 'applying' WHERE "id" = ?`, revert.id);
  const restarted = await startRuntime({
    consulAddress: fixture.proxy.address,
    token: fixture.target.token,
    dataFolder,
  });
  const ended = await restarted.execute("folders.getRevert", { id: revert.id }).finally(restarted.stop);
  expect(ended).toMatchObject({ state: "interrupted", counts: { applied: 3 } });
});
