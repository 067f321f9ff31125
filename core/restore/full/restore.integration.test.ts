import { randomUUID } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { createToken } from "#testing/consul/consul-token.ts";
import { askConsul, callConsul, writeKey } from "#testing/consul-http.ts";
import { openRestoreFixture, type RestoreFixture } from "#testing/fixtures/restore-fixture.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { refusal } from "#testing/refusal.ts";
import { clusterId, userWith } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";

let fixture: RestoreFixture;
/** The snapshot contains both tokens, so a restore keeps them. */
let readerToken: string;
let typedToken: string;

beforeAll(async () => {
  fixture = await openRestoreFixture(async ({ primary }) => {
    readerToken = await createToken(primary.target(), "reader", 'key_prefix "" { policy = "read" }');
    typedToken = await createToken(primary.target(), "typed", 'acl = "write"');
  });
});
afterAll(() => fixture?.close());
beforeEach(() => fixture.proxy.clear());

/** A unique name, because the cluster of the first run still exists if a test is repeated. */
const named = (name: string) => `${name}-${randomUUID().slice(0, 8)}`;

describe("a restore that works", () => {
  it("restores a deleted key, removes later ones, and reports success only after comparing", async () => {
    await fixture.mark("later-1");
    await callConsul(fixture.consul.primary.target(), "DELETE", "/v1/kv/kept");
    expect(await fixture.markIn("kept")).toBeNull();
    const row = await fixture.restore({ reason: "  somebody deleted it " });
    expect(row).toMatchObject({
      state: "succeeded",
      verdict: "snapshot",
      consulStatus: 200,
      reason: "somebody deleted it",
      byName: "ada",
      snapshotId: fixture.snapshotId,
      clusterId,
      datacenter: "dc1",
      cancellable: false,
      againstSnapshot: { matches: true, unexplained: 0 },
    });
    expect(row.outcomeText).toMatch(
      /^Consul responded with 200, and a new snapshot confirms that dc1 has the restored data: \d+ of \d+ records match/,
    );
    expect(await fixture.markIn("kept")).toBe("from the snapshot");
    expect(await fixture.markIn("later-1")).toBeNull();

    const { length } = readFileSync(fixture.snapkeep().archivePath(fixture.snapshotId));
    expect([row.bytesSent, row.bytesTotal]).toEqual([length, length]);
    expect(fixture.putRequests()).toMatchObject([
      { url: "/v1/snapshot?dc=dc1", requestBodyBytes: length, status: 200 },
    ]);
    expect(fixture.putRequests()[0]?.headers["content-length"]).toBe(String(length));
    expect(await fixture.auditOf(row)).toEqual([
      "restore.run intent",
      "snapshot.take intent",
      "snapshot.take ok",
      "restore.run ok",
    ]);
    const rows = await fixture.snapkeep().auditRows();
    const intent = rows.find((one) => one.correlationId === row.correlationId);
    expect(intent).toMatchObject({
      reason: "somebody deleted it",
      target: `dc1 in default from ${fixture.snapshotId}`,
    });
  });

  it("keeps its page if its open repairs or its preflight are unreadable", async () => {
    const input = await fixture.input();
    const { id } = await fixture.restore(input);
    await fixture.startAgain(async (dataFolder) => {
      await askRecords(dataFolder, `UPDATE "Restore" SET "openRepairsJson" = '{' WHERE "id" = ?`, id);
    });
    await expect.poll(() => fixture.read(id)).toMatchObject({ openRepairs: null });

    const damage = `UPDATE "RestorePreflight" SET "linesJson" = '{' WHERE "id" = ?`;
    await askRecords(fixture.snapkeep().dataFolder, damage, input.preflightId);
    expect(await fixture.read(id)).toMatchObject({ state: "succeeded" });
  });

  it("goes through the second address when the first is down", async () => {
    const block = await reservePorts(1);
    const addresses = [`http://127.0.0.1:${block.ports[0]}`, fixture.proxy.address];
    const input = { name: named("two-addresses"), addresses, token: fixture.consul.managementToken ?? "" };
    const { id } = await fixture.snapkeep().execute("clusters.create", input);
    await fixture.mark("later-2");
    expect(await fixture.restore({ clusterId: id })).toMatchObject({ state: "succeeded" });
    expect(await fixture.markIn("later-2")).toBeNull();
    block.release();
  });

  it("uses a typed token instead of the cluster's, and keeps it nowhere", async () => {
    const input = { name: named("without-rights"), addresses: [fixture.proxy.address], token: readerToken };
    const { id } = await fixture.snapkeep().execute("clusters.create", input);
    expect(await fixture.restore({ clusterId: id, token: typedToken })).toMatchObject({ state: "succeeded" });
    expect(fixture.putRequests()[0]?.headers["x-consul-token"]).toBe(typedToken);
    const { logLines, dataFolder } = fixture.snapkeep();
    expect(logLines.join("")).not.toContain(typedToken);
    for (const suffix of ["", "-wal"]) {
      const stored = readFileSync(path.join(dataFolder, `snapkeep.db${suffix}`));
      expect(stored.includes(typedToken)).toBe(false);
    }
  });

  it("into dc2 puts dc1's data there, through a server of dc1, and leaves dc1 alone", async () => {
    await fixture.mark("only-in-dc1");
    await writeKey(fixture.consul.secondary.target(), "only-in-dc2", "1");
    expect(await fixture.restore({ datacenter: "dc2" })).toMatchObject({
      state: "succeeded",
      datacenter: "dc2",
    });
    expect(fixture.putRequests()).toMatchObject([{ url: "/v1/snapshot?dc=dc2" }]);
    await waitFor("dc2 to have the key", () => fixture.markIn("kept", "dc=dc2"));
    expect(await fixture.markIn("only-in-dc2", "dc=dc2")).toBeNull();
    expect(await fixture.markIn("only-in-dc1")).toBe("after the snapshot");
  });
});

describe("a restore is refused before anything is sent or stored", () => {
  it("for a wrong name, no reason, or a missing snapshot or cluster", async () => {
    const stored = async () => (await fixture.snapkeep().execute("restores.list", {})).rows.length;
    const before = await stored();
    const input = await fixture.input();
    for (const confirmDatacenter of ["dc2", "", "DC1"]) {
      expect(await refusal(fixture.begin({ ...input, confirmDatacenter }))).toBe(
        "invalid_input: This doesn't match the datacenter name",
      );
    }
    for (const reason of ["", "   "]) {
      expect(await refusal(fixture.begin({ ...input, reason }))).toBe("invalid_input: Enter a reason");
    }
    expect(await refusal(fixture.begin({ snapshotId: "s-missing" }))).toMatch(/^not_found: /);
    expect(await refusal(fixture.begin({ clusterId: "c-missing" }))).toBe(
      "not_found: This cluster doesn't exist.",
    );
    expect(await stored()).toBe(before);
    expect(fixture.putRequests()).toEqual([]);
  });

  it("for a user without the permission, with an audit entry", async () => {
    const { snapshotId } = fixture;
    const input = { snapshotId, clusterId, datacenter: "dc1", confirmDatacenter: "dc1", reason: "a test" };
    const bob = { ...userWith("operator"), name: "bob" };
    const work = fixture.snapkeep().execute("restores.start", { ...input, preflightId: "p-none" }, bob);
    expect(await refusal(work)).toBe("forbidden: Requires the restorer or administrator role.");
    const [last] = (await fixture.snapkeep().auditRows()).slice(-1);
    expect(last).toMatchObject({ action: "restore.run", outcome: "denied", actorName: "bob" });
  });
});

describe("nothing is replaced", () => {
  beforeEach(() => fixture.mark("untouched"));
  afterEach(async () => {
    expect(await fixture.markIn("untouched")).toBe("after the snapshot");
  });

  it("if the token lacks the permission to restore", async () => {
    const blocked = await fixture.preflight({ token: readerToken });
    expect(blocked.lines[0]).toMatchObject({
      name: "token",
      result: "block",
      title: "The token can't restore snapshots",
    });
    // The preflight used another token, so the check is repeated before anything is sent.
    const row = await fixture.restore({ ...(await fixture.input()), token: readerToken });
    expect(row).toMatchObject({ state: "failed", consulStatus: null, bytesSent: 0 });
    expect(row.outcomeText).toMatch(
      /^The target has changed since the preflight: The token can't restore snapshots\. .* Nothing was sent to Consul\.$/,
    );
    expect(await fixture.auditOf(row)).toEqual(["restore.run intent", "restore.run failed"]);
  });

  it("in an unknown datacenter, which is a blocker", async () => {
    // The label has the cluster's name once an earlier test has added a second cluster.
    expect(await refusal(fixture.restore({ datacenter: "dc9" }))).toMatch(
      /^conflict: Blockers can't be overridden: (default\/)?dc9 is unreachable\.$/,
    );
  });

  it("if a proxy refuses the archive's size, which two comparisons confirm", async () => {
    await fixture.proxy.use(
      { kind: "answer-at-once", status: 413, text: "Request Entity Too Large" },
      { method: "PUT" },
    );
    const row = await fixture.restore();
    expect(row).toMatchObject({ state: "failed", verdict: "safety", consulStatus: 413 });
    expect(row.outcomeText).toMatch(
      /^Consul responded with 413\. Two comparisons show that dc1 still has its previous data.*too large for a gateway/,
    );
  });

  it("by an archive that changed on the disk: no byte of it is sent, and it is corrupt until it is whole again", async () => {
    const file = fixture.snapkeep().archivePath(fixture.snapshotId);
    const input = await fixture.input();
    const good = readFileSync(file);
    const changed = Buffer.from(good);
    changed[changed.length >> 1] = (changed[changed.length >> 1] ?? 0) ^ 1;
    writeFileSync(file, changed);
    const outcomeText = "The stored archive no longer matches its checksum. Nothing was sent to Consul.";
    expect(await fixture.restore(input)).toMatchObject({ state: "failed", bytesSent: 0, outcomeText });
    for (const bytes of [good.subarray(0, -1), Buffer.concat([good, Buffer.alloc(1)])]) {
      writeFileSync(file, bytes);
      expect(await refusal(fixture.restore(input))).toBe(
        "archive_invalid: This archive is corrupt and can't be restored.",
      );
    }
    expect(fixture.putRequests()).toEqual([]);
    writeFileSync(file, good);
    await fixture.input();
    expect(await fixture.snapkeep().snapshotRow(fixture.snapshotId)).toMatchObject({ state: "verified" });
  });

  it("by an archive that changes during the safety snapshot, after it was checked", async () => {
    const file = fixture.snapkeep().archivePath(fixture.snapshotId);
    const input = await fixture.input();
    const good = readFileSync(file);
    const run = async () => writeFileSync(file, Buffer.from(good).reverse());
    await fixture.proxy.use({ kind: "at-response-byte", atByte: 1_000, run });
    expect(await fixture.restore(input)).toMatchObject({ state: "failed", bytesSent: 0 });
    expect(fixture.putRequests()).toEqual([]);
    await fixture.proxy.clear();
    writeFileSync(file, good);
    await fixture.input();
  });

  it("when Consul can't be reached: failed, and nothing was sent", async () => {
    const input = await fixture.input();
    await fixture.proxy.use({ kind: "refuse-connections" });
    const row = await fixture.restore(input);
    expect(row).toMatchObject({ state: "failed", bytesSent: 0, consulStatus: null });
    expect(row.outcomeText).toMatch(
      /dc1 is unreachable\. .*connection refused\. Nothing was sent to Consul\.$/,
    );
  });

  it("if the safety snapshot fails, unless the user gives a reason to continue without one", async () => {
    const input = await fixture.input();
    await fixture.proxy.use(
      { kind: "answer-at-once", status: 500, text: "no space left on device" },
      { method: "GET", path: "/v1/snapshot" },
    );
    const row = await fixture.restore(input);
    expect(row).toMatchObject({ state: "failed", bytesSent: 0, safetySnapshot: { state: "failed" } });
    expect(row.outcomeText).toMatch(
      /^The safety snapshot failed: no space left on device.* Nothing was sent to Consul\.$/,
    );
    expect(fixture.putRequests()).toEqual([]);
    expect(await refusal(fixture.begin({ ...input, withoutSafetyReason: "too short" }))).toBe(
      "invalid_input: Enter a reason for skipping the safety snapshot (at least 10 characters)",
    );
    expect(await fixture.markIn("untouched")).toBe("after the snapshot");
    await fixture.proxy.clear();
    expect((await fixture.preflight()).target.withoutSafety).toEqual({
      allowed: true,
      why: `The safety snapshot of restore ${row.id} failed.`,
    });
    const without = await fixture.restore({ ...input, withoutSafetyReason: "The last one failed." });
    expect(without).toMatchObject({ state: "succeeded", safetySnapshot: null });
    await fixture.mark("untouched");
  });
});

describe("without a safety snapshot", () => {
  it("it continues if the user gives a reason, and can't be rolled back", async () => {
    await fixture.mark("unsafe");
    const row = await fixture.restore(await fixture.inputWithoutSafety());
    expect(row).toMatchObject({
      state: "succeeded",
      verdict: "snapshot",
      safetySnapshot: null,
      canReturn: false,
    });
    expect(row.whyNoReturn).toBe("This restore has no safety snapshot.");
    expect(row.steps.map(({ step, state }) => `${step} ${state}`)).toContain("safety skipped");
    expect(await fixture.markIn("unsafe")).toBeNull();
  });
});

describe("where a safety snapshot can be taken", () => {
  it("neither a restore nor a rollback can skip it, even with a reason", async () => {
    const withoutSafetyReason = "There is no time for that.";
    // A successful safety snapshot ends the exception after a failed one.
    await fixture.restore();
    const refused =
      "invalid_input: A safety snapshot is required: you can only skip it after a safety snapshot of dc1 has failed.";
    const look = await fixture.preflight();
    expect(look.target.withoutSafety.allowed).toBe(false);
    expect(await refusal(fixture.begin({ preflightId: look.id, withoutSafetyReason }))).toBe(refused);
    // The duration of the previous restore is the estimate for this one.
    expect(look.target.expectedMs).toBeGreaterThan(0);
    const { id, withoutSafety } = await fixture.restore();
    expect(withoutSafety.allowed).toBe(false);
    const back = { id, confirmDatacenter: "dc1", reason: "back at once", withoutSafetyReason };
    expect(await refusal(fixture.snapkeep().execute("restores.returnToSafety", back))).toBe(refused);
  });
});

describe("the rollback", () => {
  it("restores the previous data in one action, and can itself be rolled back", async () => {
    await fixture.mark("before-the-restore");
    const first = await fixture.restore({ reason: "by mistake" });
    expect(await fixture.markIn("before-the-restore")).toBeNull();
    expect(first).toMatchObject({ canReturn: true, safetySnapshot: { state: "verified", pinned: true } });
    const safety = await fixture.snapkeep().snapshotRow(first.safetySnapshot?.id ?? "");
    expect(Date.parse(safety?.pinnedUntil ?? "") - Date.parse(safety?.takenAt ?? "")).toBe(30 * 86_400_000);
    const back = { id: first.id, confirmDatacenter: "dc1", reason: "that was the wrong one" };
    expect(
      await refusal(
        fixture.snapkeep().execute("restores.returnToSafety", { ...back, confirmDatacenter: "dc2" }),
      ),
    ).toBe("invalid_input: This doesn't match the datacenter name");
    const { id } = await fixture.snapkeep().execute("restores.returnToSafety", back);
    const second = await fixture.ended(id);
    expect(second).toMatchObject({
      state: "succeeded",
      verdict: "snapshot",
      returnOf: first.id,
      againstSnapshot: { unexplained: 0 },
    });
    expect(second.snapshotId).toBe(first.safetySnapshot?.id);
    expect(await fixture.markIn("before-the-restore")).toBe("after the snapshot");
    expect((await fixture.read(first.id)).returnedBy).toEqual([id]);
    // The history of each snapshot contains only its own restore.
    const restores = async (snapshotId: string) => {
      const { events } = await fixture.snapkeep().execute("audit.custody", { id: snapshotId });
      const run = events.filter(({ action, outcome }) => action === "restore.run" && outcome === "ok");
      return run.map(({ target, reallyOf }) => [target, reallyOf]);
    };
    expect(await restores(second.snapshotId)).toEqual([
      [`dc1 in default from ${second.snapshotId} (rollback of ${first.id})`, null],
    ]);
    for (const [target] of await restores(first.snapshotId)) expect(target).toContain(first.snapshotId);
    // The rollback took its own safety snapshot, so it can be rolled back, too.
    expect(second.canReturn).toBe(true);
  });

  describe("of a restore that has removed a token", () => {
    const dc1 = () => fixture.consul.primary.target();
    const createAccessor = async (Description: string) =>
      (await callConsul<{ AccessorID: string }>(dc1(), "PUT", "/v1/acl/token", { Description })).AccessorID;
    const exists = async (id: string) =>
      (await askConsul(dc1(), "GET", `/v1/acl/token/${id}`)).status === 200;
    const rollBack = (id: string, accepted: "deleted_tokens"[] = []) =>
      fixture
        .snapkeep()
        .execute("restores.returnToSafety", { id, confirmDatacenter: "dc1", reason: "back", accepted });
    async function restoreAndRevoke(isRevoked: boolean) {
      const leaked = await createAccessor("leaked");
      const { id: snapshotId } = await fixture.snapkeep().takeIndexed();
      const removed = await createAccessor("removed");
      const { id } = await fixture.restore({ snapshotId });
      if (isRevoked) await callConsul(dc1(), "DELETE", `/v1/acl/token/${leaked}`);
      return { id, leaked, removed };
    }
    const tokenList = { method: "GET", path: "/v1/acl/tokens" };
    const unreadable = { kind: "answer-at-once", status: 500, text: "not now" } as const;

    it("needs no name to bring that token back", async () => {
      const { id, removed } = await restoreAndRevoke(false);
      expect(await fixture.ended((await rollBack(id)).id)).toMatchObject({ state: "succeeded" });
      expect(await exists(removed)).toBe(true);
    });

    it("needs deleted_tokens for a token that was revoked afterwards", async () => {
      const { id, leaked } = await restoreAndRevoke(true);
      const { warning } = await fixture.snapkeep().execute("restores.checkRollbackTokens", { id });
      expect(warning).toMatchObject({
        title: expect.stringMatching(/^1 /),
        detail: expect.stringContaining("leaked"),
      });
      expect(await refusal(rollBack(id))).toMatch(/^invalid_input: .*"deleted_tokens"/);
      // Only the check right before the rollback sees the token.
      await fixture.proxy.use(unreadable, { ...tokenList, times: 1 });
      expect(await fixture.ended((await rollBack(id)).id)).toMatchObject({ state: "failed", bytesSent: 0 });
      expect(await exists(leaked)).toBe(false);
      const rollback = await fixture.ended((await rollBack(id, ["deleted_tokens"])).id);
      expect(rollback).toMatchObject({ state: "succeeded", accepted: ["deleted_tokens"] });
      const advice = rollback.nextSteps.find(({ title }) => title.includes("revoked"))?.text;
      expect([advice?.includes("leaked"), advice?.includes("removed")]).toEqual([true, false]);
      expect(await exists(leaked)).toBe(true);
    });

    it("only accepts the tokens that the caller has seen", async () => {
      const { id, leaked } = await restoreAndRevoke(true);
      const { tokenIds } = await fixture.snapkeep().execute("restores.checkRollbackTokens", { id });
      expect(tokenIds).toEqual([leaked]);
      const input = { id, confirmDatacenter: "dc1", reason: "back", deletedTokenIds: ["another"] };
      const rollback = fixture
        .snapkeep()
        .execute("restores.returnToSafety", { ...input, accepted: ["deleted_tokens"] });
      expect(await refusal(rollback)).toMatch(/^invalid_input: .*"deleted_tokens"/);
    });

    it("stops, like any restore, for a token that was revoked after the accepted warning", async () => {
      const counted = await createAccessor("counted");
      const leaked = await createAccessor("leaked");
      const { id: snapshotId } = await fixture.snapkeep().takeIndexed();
      await callConsul(dc1(), "DELETE", `/v1/acl/token/${counted}`);
      const { id: preflightId } = await fixture.preflight({ snapshotId });
      await callConsul(dc1(), "DELETE", `/v1/acl/token/${leaked}`);
      const { state, bytesSent, outcomeText } = await fixture.restore({ snapshotId, preflightId });
      expect([state, bytesSent, await exists(leaked)]).toEqual(["failed", 0, false]);
      expect(outcomeText).toMatch(/ 1 deleted ACL token becomes valid again\. .*leaked/);
      expect(await fixture.restore({ snapshotId })).toMatchObject({ state: "succeeded" });
    });

    it("goes on if the live tokens can't be read, and says so", async () => {
      const { id } = await restoreAndRevoke(true);
      await fixture.proxy.use(unreadable, tokenList);
      const { state, log } = await fixture.ended((await rollBack(id)).id);
      expect(state).toBe("succeeded");
      expect(log.map(({ text }) => text)).toContainEqual(
        expect.stringMatching(/^Could not read the ACL tokens/),
      );
    });
  });
});

describe("monitoring after a restore", () => {
  it("continues after success, finds everything as before, and can be ended once by a user", async () => {
    const id = await fixture.begin();
    const row = await fixture.ended(id);
    expect(row).toMatchObject({ state: "succeeded", phase: "watching" });
    expect(row.watchUntil).not.toBeNull();
    // A new leader doesn't know the health of the servers until autopilot has checked them.
    const seen = await waitFor("the watch to find all as before", async () => {
      const now = await fixture.read(id);
      return now.watch === "steady" && now.samples.length > 1 ? now : null;
    });
    expect(seen).toMatchObject({ phase: "watching", leaderChanges: 0 });
    const safety = await fixture.snapkeep().execute("snapshots.get", { id: seen.safetySnapshot?.id ?? "" });
    expect(safety.leaderName).toEqual(expect.any(String));
    expect(seen.leaderName).toBe(safety.leaderName);
    // A sample is saved before its line, and a newer Consul first reports its server as unhealthy.
    const log = async () => (await fixture.read(id)).log.map(({ text }) => text).join("\n");
    await expect
      .poll(log, { interval: 500 })
      .toMatch(/\d+ of \d+ checks passing, (1 of 1 servers healthy|server health unknown), leader /);
    await fixture.snapkeep().execute("restores.finishWatch", { id });
    expect(await fixture.read(id)).toMatchObject({ state: "succeeded", phase: "done", watchUntil: null });
    expect(await refusal(fixture.snapkeep().execute("restores.finishWatch", { id }))).toBe(
      "conflict: This restore isn't being monitored.",
    );
  });

  it("records the times when the datacenter had no leader", async () => {
    const { id } = await fixture.restore();
    expect((await fixture.read(id)).outages).toEqual([]);
    await fixture.proxy.use(
      { kind: "answer-at-once", status: 500, text: "No cluster leader" },
      { path: /status/ },
    );
    const [open] = await waitFor("the outage", async () => {
      const { outages } = await fixture.read(id);
      return outages.length > 0 ? outages : null;
    });
    expect(open).toMatchObject({ until: null, problem: expect.stringMatching(/^No cluster leader/) });
    await fixture.proxy.clear();
    const over = await waitFor("its end", async () => {
      const { outages } = await fixture.read(id);
      return outages[0]?.until ? outages : null;
    });
    await fixture.snapkeep().execute("restores.finishWatch", { id });
    expect((await fixture.read(id)).outages).toEqual(over);
    expect(over).toEqual([{ ...open, until: expect.any(String) }]);
  });

  it("ends after its period", async () => {
    await fixture.startAgain(undefined, { SNAPKEEP_RESTORE_WATCH_MS: "3000" });
    const id = await fixture.begin();
    const row = await waitFor("the watch to end", async () => {
      const now = await fixture.read(id);
      return now.phase === "done" ? now : null;
    });
    expect(row).toMatchObject({ state: "succeeded", watchUntil: null });
    expect(row.samples.length).toBeGreaterThan(0);
    await fixture.startAgain();
  });
});
