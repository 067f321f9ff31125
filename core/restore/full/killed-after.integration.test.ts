import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { askConsul, fetchArchive, writeKey } from "#testing/consul-http.ts";
import { get, type KillableFixture, openKillableFixture, put } from "#testing/fixtures/killable-fixture.ts";
import { waitFor } from "#testing/wait-for.ts";

// Snapkeep is killed after the first byte of a restore. Only the datacenter can then show what it contains.

let fixture: KillableFixture;
beforeAll(async () => {
  fixture = await openKillableFixture();
});
afterAll(() => fixture?.close());
beforeEach(() => fixture.proxy.clear());

/** A restore whose connection is closed after 500 bytes and whose verification is blocked. */
async function beginCutOff(): Promise<string> {
  await fixture.proxy.use({ kind: "cut-request", when: { afterBytes: 500 } }, put);
  const sending = await fixture.proxy.hold({ afterBytes: 500 }, put);
  const id = await fixture.begin();
  await sending.reached;
  const looking = await fixture.proxy.hold("answer", get);
  sending.release();
  await looking.reached;
  expect(await fixture.read(id)).toMatchObject({ state: "interrupted", phase: "comparing", verdict: null });
  return id;
}

/** Restores another snapshot without Snapkeep. */
async function restoreAnother(): Promise<void> {
  const other = await startConsulServer({ dev: true });
  await writeKey(other.target(), "another", "cluster");
  const archive = await fetchArchive(other.target());
  await other.stop();
  expect(await askConsul(fixture.consul.target(), "PUT", "/v1/snapshot", archive)).toMatchObject({
    status: 200,
  });
}

describe("after being killed after the first byte, the datacenter is compared", () => {
  it("after Consul has replaced everything, before its response: it has the snapshot's data", async () => {
    const isThere = await fixture.mark();
    const held = await fixture.proxy.hold("answer", put);
    const id = await fixture.begin();
    await held.reached;
    expect(await isThere()).toBe(false);
    await fixture.killAndStartAgain(() => fixture.proxy.clear());
    expect(["interrupted", "succeeded"]).toContain((await fixture.read(id)).state);
    const row = await fixture.ended(id);
    expect(row).toMatchObject({ state: "succeeded", verdict: "snapshot", consulStatus: null });
    expect(row.log.map(({ text }) => text)).toContain("interrupted: Snapkeep was restarted");
    expect(await fixture.outcomes(row)).toEqual(["intent", "ok"]);
  });

  it("while a proxy holds the rest of the archive: the data is unchanged, but that proves nothing yet", async () => {
    const isThere = await fixture.mark();
    const held = await fixture.proxy.hold({ afterBytes: 500 }, put);
    const id = await fixture.begin();
    await held.reached;
    await fixture.inPhase(id, "applying");
    await fixture.killAndStartAgain(fixture.release);
    const row = await fixture.ended(id);
    expect(row).toMatchObject({ state: "unknown", verdict: "safety", isComparedEachMinute: true });
    expect(row.outcomeText).toMatch(/but the whole archive was sent, so Consul may still apply it\.$/);
    expect(await isThere()).toBe(true);
    expect(await fixture.outcomes(row)).toEqual(["intent", "unknown"]);
  });

  it("during the comparison after a closed connection: it compares again", async () => {
    const isThere = await fixture.mark();
    const id = await beginCutOff();
    await fixture.killAndStartAgain(() => fixture.proxy.clear());
    const row = await fixture.ended(id);
    expect(row).toMatchObject({ state: "unknown", verdict: "safety", isComparedEachMinute: true });
    expect(row.outcomeText).toMatch(/but the whole archive was sent, so Consul may still apply it\.$/);
    expect(await isThere()).toBe(true);
    expect(await fixture.outcomes(row)).toEqual(["intent", "unknown"]);
  });

  it("while it compares after a 200: it compares again before it says success", async () => {
    await fixture.mark();
    const sending = await fixture.proxy.hold("answer", put);
    const id = await fixture.begin();
    await sending.reached;
    const looking = await fixture.proxy.hold("answer", get);
    sending.release();
    await looking.reached;
    expect(await fixture.read(id)).toMatchObject({
      state: "running",
      phase: "comparing",
      verdict: null,
      consulStatus: 200,
    });
    await fixture.killAndStartAgain(() => fixture.proxy.clear());
    const row = await fixture.ended(id);
    expect(row).toMatchObject({ state: "succeeded", verdict: "snapshot", consulStatus: 200 });
    expect(row.outcomeText).toMatch(
      /^Consul responded with 200, and a new snapshot confirms that dc1 has the restored data/,
    );
  });
});

it("if the datacenter matches neither snapshot after a kill, the result says so, also after a second kill, and a rollback is still possible", async () => {
  await fixture.mark();
  const id = await beginCutOff();
  await fixture.killAndStartAgain(async () => {
    await restoreAnother();
    await fixture.proxy.clear();
  });
  const open = await fixture.ended(id);
  expect(open).toMatchObject({ state: "unknown", verdict: "neither", canCheckAgain: true });
  expect(open.outcomeText).toMatch(
    /dc1 doesn't match the restored data \(\d+ records? differs?\), and it doesn't match its previous data either\./,
  );
  expect(await fixture.outcomes(open)).toEqual(["intent", "unknown"]);

  const looking = await fixture.proxy.hold("answer", get);
  await fixture.snapkeep().execute("restores.checkAgain", { id });
  await looking.reached;
  expect(await fixture.read(id)).toMatchObject({ state: "interrupted", phase: "comparing" });
  await fixture.killAndStartAgain(() => fixture.proxy.clear());
  const row = await fixture.ended(id);
  expect(row).toMatchObject({ state: "unknown", verdict: "neither", canCheckAgain: true });
  // The restore already had its result. Each comparison is a separate action with its own.
  expect(await fixture.outcomes(row)).toEqual(["intent", "unknown"]);
  const checks = await waitFor("the outcomes of the comparisons", async () => {
    const rows = (await fixture.snapkeep().auditRows()).filter(
      (each) => each.action === "restore.check" && each.targetId === id,
    );
    return rows.filter(({ outcome }) => outcome !== "intent").length >= 2 ? rows : null;
  });
  const acts = [...new Set(checks.map(({ correlationId }) => correlationId))];
  const told = acts.map((act) =>
    checks.filter(({ correlationId }) => correlationId === act).map(({ outcome }) => outcome),
  );
  expect(told).toEqual([["intent", expect.not.stringMatching(/^intent$/)], ["unknown"]]);

  const back = { id, confirmDatacenter: "dc1", reason: "to what it was" };
  const returned = await fixture.ended(
    (await fixture.snapkeep().execute("restores.returnToSafety", back)).id,
  );
  expect(returned).toMatchObject({ state: "succeeded", verdict: "snapshot" });
});

// The last test, because it shortens the monitoring.
it("after a kill during the monitoring, the next start continues and ends it", async () => {
  const id = await fixture.begin();
  await fixture.inPhase(id, "watching");
  await fixture.killAndStartAgain(undefined, { SNAPKEEP_RESTORE_WATCH_MS: "2000" });
  await fixture.inPhase(id, "done");
  expect(await fixture.read(id)).toMatchObject({ state: "succeeded", phase: "done" });
});
