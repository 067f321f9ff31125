import { randomUUID } from "node:crypto";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { callConsul, writeKey } from "#testing/consul-http.ts";
import { openRestoreFixture, type RestoreFixture } from "#testing/fixtures/restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { waitFor } from "#testing/wait-for.ts";

let fixture: RestoreFixture;

beforeAll(async () => {
  fixture = await openRestoreFixture(async ({ primary }) => {
    for (const key of ["jobs/1/x", "jobs/1/y"]) await writeKey(primary.target(), key, "done");
    await callConsul(primary.target(), "PUT", "/v1/config", { Kind: "service-defaults", Name: "job" });
  });
});
afterAll(() => fixture?.close());
beforeEach(() => fixture.proxy.clear());
afterEach(() => {
  fixture.hooks.beforeOpen = async () => undefined;
});

const put = { method: "PUT", path: "/v1/snapshot" };

/** A unique name, because the cluster of the first run still exists if a test is repeated. */
const named = (name: string) => `${name}-${randomUUID().slice(0, 8)}`;

const cancel = (id: string) => fixture.snapkeep().execute("restores.cancel", { id });

/** A cancel writes its intent and reads the restore. Statements run in order, so it has acted after our next read. */
async function cancelArrived(id: string): Promise<void> {
  await expect
    .poll(() => fixture.snapkeep().auditRows())
    .toContainEqual(expect.objectContaining({ action: "restore.cancel", outcome: "intent", targetId: id }));
  await fixture.read(id);
}

/** Lets the archive be opened `times` times, and blocks the next time. */
function holdAfter(times: number) {
  let opens = 0;
  let release: () => void = () => undefined;
  let arrive: () => void = () => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  const held = new Promise<void>((resolve) => {
    arrive = resolve;
  });
  fixture.hooks.beforeOpen = async () => {
    opens += 1;
    if (opens <= times) return;
    arrive();
    await released;
  };
  return { held, release };
}

describe("a comparison finds the outcome if Consul's response doesn't tell it", () => {
  it("a 500 after Consul has replaced everything: replaced", async () => {
    await fixture.mark("before-500");
    const text = "timed out waiting for re-run of leader actions";
    await fixture.proxy.use({ kind: "answer-after-upload", status: 500, text }, put);
    const row = await fixture.restore();
    expect(row).toMatchObject({ state: "succeeded", verdict: "snapshot", consulStatus: 500 });
    expect(row.outcomeText).toMatch(
      /^Consul responded with 500, and a new snapshot confirms that dc1 has the restored data: /,
    );
    expect(row.log.map((line) => line.text)).toContain(
      "Consul responded with 500: timed out waiting for re-run of leader actions. Part of the archive had been sent, and Consul can send this response even after it has replaced the data.",
    );
    expect((await fixture.auditOf(row)).at(-1)).toBe("restore.run ok");
    expect(await fixture.markIn("before-500")).toBeNull();
  });

  it("a folder and a config entry that an application deletes before the comparison: replaced", async () => {
    const dc1 = fixture.consul.primary.target();
    await writeKey(dc1, "kept", "damaged");
    const input = await fixture.input();
    const answer = await fixture.proxy.hold("answer", put);
    const id = await fixture.begin(input);
    await answer.reached;
    expect(await fixture.markIn("kept")).toBe("from the snapshot");
    for (const path of ["kv/jobs/1/?recurse", "config/service-defaults/job"])
      await callConsul(dc1, "DELETE", `/v1/${path}`);
    answer.release();
    const row = await fixture.ended(id);
    expect(row).toMatchObject({ state: "succeeded", verdict: "snapshot" });
    expect(row.outcomeText).toMatch(/ written since, 1 missing now\./);
    expect(row.againstSnapshot?.examples).toEqual([expect.stringMatching(/^missing config-entry .*job/)]);
  });

  it("a 500 that is answered at once, with nothing replaced: not replaced", async () => {
    await fixture.mark("before-refusal");
    await fixture.proxy.use({ kind: "answer-at-once", status: 500, text: "disk is gone" }, put);
    const row = await fixture.restore();
    expect(row).toMatchObject({ state: "failed", verdict: "safety", consulStatus: 500 });
    expect(row.outcomeText).toMatch(
      /^Consul responded with 500\. Two comparisons show that dc1 still has its previous data\. Nothing was replaced\.$/,
    );
    expect(await fixture.markIn("before-refusal")).toBe("after the snapshot");
  });

  it("a connection that is cut after the last byte, while Consul replaces everything: replaced", async () => {
    await fixture.mark("before-cut");
    await fixture.proxy.use({ kind: "cut-request", when: "after-body" }, put);
    const row = await fixture.restore();
    expect(row).toMatchObject({ state: "succeeded", verdict: "snapshot", consulStatus: null });
    expect(row.outcomeText).toMatch(
      /^Consul's response was lost, and a new snapshot confirms that dc1 has the restored data/,
    );
    expect(await fixture.markIn("before-cut")).toBeNull();
  });

  it.each([1, 2_000])(
    "a connection that is cut after %i bytes of a small archive: unknown",
    async (afterBytes) => {
      await fixture.mark("kept-by-the-cut");
      await fixture.proxy.use({ kind: "cut-request", when: { afterBytes } }, put);
      const row = await fixture.restore();
      expect(row).toMatchObject({ state: "unknown", verdict: "safety", consulStatus: null });
      expect(row.outcomeText).toBe(
        "Consul's response was lost. dc1 still has its previous data, but the whole archive was sent, so Consul may still apply it.",
      );
      expect(await fixture.markIn("kept-by-the-cut")).toBe("after the snapshot");
    },
  );

  it("the outcome stays unknown until a later comparison succeeds", async () => {
    await fixture.mark("before-silence");
    const input = await fixture.inputWithoutSafety();
    await fixture.proxy.use({ kind: "cut-request", when: "after-body" }, put);
    await fixture.proxy.use(
      { kind: "answer-at-once", status: 500, text: "not now" },
      { method: "GET", path: "/v1/snapshot" },
    );
    const id = await fixture.begin(input);
    const looking = await waitFor("the look to fail", async () => {
      const row = await fixture.read(id);
      return row.log.some(({ text }) => /not now/.test(text)) ? row : null;
    });
    expect(looking).toMatchObject({
      state: "interrupted",
      phase: "comparing",
      verdict: null,
      canReturn: false,
    });
    await fixture.proxy.clear();
    expect(await fixture.ended(id)).toMatchObject({ state: "succeeded", verdict: "snapshot" });
  });

  it.each([
    [500, "No path to datacenter"],
    [403, "ACL not found"],
  ])(
    "a %i with the text of a refusal after Consul has replaced everything: replaced",
    async (status, text) => {
      await fixture.mark("before-refusal");
      await fixture.proxy.use({ kind: "answer-after-upload", status, text }, put);
      expect(await fixture.restore()).toMatchObject({
        state: "succeeded",
        verdict: "snapshot",
        consulStatus: status,
      });
      expect(await fixture.markIn("before-refusal")).toBeNull();
    },
  );

  it("without a safety snapshot, a lost response isn't assumed to be a success", async () => {
    await fixture.mark("kept-by-the-cut");
    const input = await fixture.inputWithoutSafety();
    await fixture.proxy.use({ kind: "cut-request", when: "before-body" }, put);
    // Neither of the two, or the snapshot and something newer: that depends on how old the servers' own index was.
    expect(await fixture.restore(input)).toMatchObject({ state: "unknown" });
    expect(await fixture.markIn("kept-by-the-cut")).toBe("after the snapshot");
  });

  it("an unknown outcome can't be checked again after another restore there", async () => {
    const { id } = await fixture.restore(await fixture.inputWithoutSafety());
    const input = await fixture.inputWithoutSafety();
    await fixture.proxy.use({ kind: "cut-request", when: "before-body" }, put);
    await fixture.mark("open");
    const open = await fixture.restore(input);
    expect(open.outcomeText).toMatch(
      /^Consul's response was lost\. dc1 (doesn't match|has) the restored data .*Check the datacenter/,
    );
    expect(open).toMatchObject({ state: "unknown", canCheckAgain: true });
    await fixture.proxy.clear();
    expect(await fixture.restore()).toMatchObject({ state: "succeeded" });
    expect(await fixture.read(open.id)).toMatchObject({ state: "unknown", canCheckAgain: false });
    for (const one of [open.id, id])
      expect(await refusal(fixture.snapkeep().execute("restores.checkAgain", { id: one }))).toMatch(
        /^conflict: /,
      );
  });

  it("and no second address is tried once data was sent", async () => {
    const addresses = [fixture.proxy.address, `${fixture.proxy.address}/`];
    const input = { name: named("twice"), addresses, token: fixture.consul.managementToken ?? "" };
    const { id } = await fixture.snapkeep().execute("clusters.create", input);
    await fixture.proxy.use({ kind: "cut-request", when: "after-body" }, put);
    expect((await fixture.restore({ clusterId: id })).state).toBe("succeeded");
    expect(fixture.putRequests()).toHaveLength(1);
  });
});

describe("objects that a restore needs can't be changed before its end", () => {
  it("its cluster's connection, its archive and its safety snapshot", async () => {
    const addresses = [fixture.proxy.address];
    const cluster = { name: named("held"), addresses, token: fixture.consul.managementToken ?? "" };
    const { id: held } = await fixture.snapkeep().execute("clusters.create", cluster);
    const input = await fixture.input({ clusterId: held });
    const answer = await fixture.proxy.hold("answer", put);
    const id = await fixture.begin(input);
    const edit = () =>
      fixture.snapkeep().execute("clusters.update", { ...cluster, id: held, name: named("renamed") });
    expect(await refusal(edit())).toBe(
      "conflict: A restore is running in this cluster. Wait until it finishes before you change the cluster.",
    );
    expect(await refusal(fixture.snapkeep().execute("clusters.remove", { id: held }))).toMatch(/^conflict: /);
    const forget = (snapshotId: string) => fixture.snapkeep().execute("snapshots.delete", { id: snapshotId });
    expect(await refusal(forget(fixture.snapshotId))).toBe(
      `conflict: This snapshot is the source of restore ${id}, which hasn't finished yet.`,
    );
    answer.release();
    const row = await fixture.ended(id);
    const safety = row.safetySnapshot?.id ?? "";
    const unpin = () => fixture.snapkeep().execute("snapshots.pin", { id: safety, pinned: false });
    expect(await refusal(unpin())).toBe(
      `conflict: This snapshot is the safety snapshot of restore ${id}, which hasn't finished yet.`,
    );
    await fixture.snapkeep().execute("restores.finishWatch", { id });
    expect(await refusal(unpin())).toBe("ok");
    expect(await refusal(edit())).toBe("ok");
  });

  it("a preflight is invalid after a change of its cluster, or a restore there", async () => {
    const cluster = {
      name: named("edited"),
      addresses: [fixture.proxy.address],
      token: fixture.consul.managementToken ?? "",
    };
    const { id } = await fixture.snapkeep().execute("clusters.create", cluster);
    const input = await fixture.input({ clusterId: id });
    await fixture.snapkeep().execute("clusters.update", { ...cluster, id, objectiveMinutes: 60 });
    expect(await refusal(fixture.begin(input))).toBe(
      "conflict: The cluster settings have changed since the preflight. Run the checks again.",
    );
    const again = await fixture.input({ clusterId: id });
    const restored = await fixture.restore(again);
    expect(restored).toMatchObject({ state: "succeeded" });
    expect(await refusal(fixture.begin(again))).toBe(
      `conflict: ada has already started this restore. See ${restored.id} for its result.`,
    );
  });
});

describe("while a restore runs", () => {
  it("it can be cancelled until the first byte is sent, and another one for the datacenter waits", async () => {
    await fixture.mark("cancelled");
    const input = await fixture.input();
    const otherInput = await fixture.input();
    // The archive is read twice: for its checksum during the safety snapshot, and for the upload.
    for (const [times, phase] of ["safety", "sending"].entries()) {
      const { held, release } = holdAfter(times);
      const id = await fixture.begin(input);
      await held;
      await expect.poll(() => fixture.read(id)).toMatchObject({ state: "running", phase, cancellable: true });
      expect(await refusal(fixture.begin(otherInput))).toBe(
        "conflict: Another restore of dc1 is running. Wait until it finishes.",
      );
      const cancelled = cancel(id);
      await cancelArrived(id);
      release();
      await cancelled;
      const row = await fixture.read(id);
      expect(row).toMatchObject({ state: "cancelled", bytesSent: 0, consulStatus: null });
      expect(row.outcomeText).toBe("Cancelled by ada. Nothing was sent to Consul.");
      expect((await fixture.auditOf(row)).at(-1)).toBe("restore.run failed");
      expect(await refusal(cancel(id))).toBe("conflict: This restore has already finished.");
    }
    expect(await fixture.markIn("cancelled")).toBe("after the snapshot");
  });

  it("a cancel while the safety snapshot is taken ends that, too, but not the monitoring of the last restore", async () => {
    const earlier = await fixture.restore();
    await fixture.mark("cancelled");
    const input = await fixture.input();
    await fixture.proxy.hold("answer", { method: "GET", path: "/v1/snapshot" });
    const id = await fixture.begin(input);
    await waitFor("the safety snapshot", async () => {
      const row = await fixture.read(id);
      return row.phase === "safety" && row.safetySnapshot !== null ? row : null;
    });
    await cancel(id);
    expect(await fixture.read(id)).toMatchObject({
      state: "cancelled",
      safetySnapshot: { state: "cancelled" },
    });
    expect(await fixture.read(earlier.id)).toMatchObject({ phase: "watching" });
    expect(await fixture.markIn("cancelled")).toBe("after the snapshot");
  });

  const allSent = (id: string) =>
    waitFor("all bytes to go", async () => ((await fixture.read(id)).phase === "applying" ? true : null));

  it("a cancel after the first byte is refused, and the restore ends as Consul says", async () => {
    const input = await fixture.input();
    const answer = await fixture.proxy.hold("answer", put);
    const id = await fixture.begin(input);
    await allSent(id);
    expect(await fixture.read(id)).toMatchObject({ state: "running", phase: "applying", cancellable: false });
    expect(await refusal(cancel(id))).toBe(
      "conflict: Data has already been sent to Consul, so the restore can't be cancelled.",
    );
    expect(await refusal(fixture.begin(input))).toBe(
      `conflict: ada has already started this restore. See ${id} for its result.`,
    );
    expect(await refusal(fixture.begin())).toMatch(
      /^conflict: Blockers can't be overridden: Another restore is running/,
    );
    answer.release();
    expect(await fixture.ended(id)).toMatchObject({ state: "succeeded", consulStatus: 200 });
  });

  it("a stop of Snapkeep waits for Consul's answer, and the next start compares", async () => {
    const input = await fixture.input();
    const answer = await fixture.proxy.hold("answer", put);
    const id = await fixture.begin(input);
    await allSent(id);
    const again = fixture.startAgain();
    // The error proves that the stop has begun; the response is sent afterwards.
    await waitFor("the stop to begin", async () =>
      (await refusal(fixture.snapkeep().execute("restores.start", input))).startsWith("stopping: ")
        ? true
        : null,
    );
    expect(await fixture.read(id)).toMatchObject({ state: "running", phase: "applying" });
    answer.release();
    await again;
    expect(await fixture.ended(id)).toMatchObject({
      state: "succeeded",
      consulStatus: 200,
      verdict: "snapshot",
    });
  });

  it("a stop of Snapkeep before the first byte cancels it", async () => {
    const input = await fixture.input();
    const { held, release } = holdAfter(1);
    const id = await fixture.begin(input);
    await held;
    const again = fixture.startAgain();
    release();
    await again;
    const row = await fixture.read(id);
    expect(row).toMatchObject({ state: "cancelled", bytesSent: 0 });
    expect(row.outcomeText).toBe("Snapkeep stopped. Nothing was sent to Consul.");
  });
});
