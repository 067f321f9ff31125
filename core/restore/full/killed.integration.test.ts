import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { isWrite } from "#testing/faults/is-write.ts";
import { get, type KillableFixture, openKillableFixture, put } from "#testing/fixtures/killable-fixture.ts";
import { waitFor } from "#testing/wait-for.ts";

// Snapkeep is killed between the steps of a restore before its first byte. The next start must show the true state.

let fixture: KillableFixture;
beforeAll(async () => {
  fixture = await openKillableFixture();
});
afterAll(() => fixture?.close());
beforeEach(() => fixture.proxy.clear());

const nothingSent = "Snapkeep stopped before anything was sent to Consul. Nothing was replaced.";
const putRequests = () => fixture.proxy.requests.filter(isWrite);

it("a preflight during which Snapkeep was killed fails, has to run again, and leaves nothing behind", async () => {
  const isThere = await fixture.mark();
  const files = fixture.snapkeep().archiveFiles();
  const held = await fixture.proxy.hold("answer", get);
  const { id } = await fixture.snapkeep().execute("restores.startPreflight", fixture.target);
  await held.reached;
  expect(await fixture.snapkeep().execute("restores.preflight", { id })).toMatchObject({ state: "running" });
  await fixture.killAndStartAgain(() => fixture.proxy.clear());
  const found = await fixture.snapkeep().execute("restores.preflight", { id });
  expect(found).toMatchObject({
    state: "failed",
    failureText: "Snapkeep stopped during the preflight. Run the checks again.",
    impact: null,
    validUntil: null,
  });
  const rows = await fixture.snapkeep().auditRows();
  const intent = rows.findLast(
    ({ action, outcome }) => action === "restore.preflight" && outcome === "intent",
  );
  const act = rows.filter(({ correlationId }) => correlationId === intent?.correlationId);
  expect(act.map(({ outcome }) => outcome)).toEqual(["intent", "failed"]);
  expect(fixture.snapkeep().archiveFiles()).toEqual(files);
  expect(await isThere()).toBe(true);
  expect(putRequests()).toEqual([]);
});

describe("killed before the first byte, nothing was replaced", () => {
  it("while it rechecks the target", async () => {
    const isThere = await fixture.mark();
    const input = await fixture.look();
    await fixture.proxy.hold("answer", { method: "GET" });
    const id = await fixture.start(input);
    // Its requests are no longer answered, so it stays at this step.
    const row = await waitFor("the look to begin", async () => {
      const found = await fixture.read(id);
      return found.steps.some(({ step }) => step === "preflight") ? found : null;
    });
    expect(row).toMatchObject({ state: "running", phase: "checking", safetySnapshot: null });
    await fixture.killAndStartAgain(() => fixture.proxy.clear());
    const after = await fixture.read(id);
    expect(after).toMatchObject({ state: "failed", phase: "done", bytesSent: 0, safetySnapshot: null });
    expect(after.outcomeText).toBe(nothingSent);
    expect(await fixture.outcomes(after)).toEqual(["intent", "failed"]);
    expect(await isThere()).toBe(true);
    expect(putRequests()).toEqual([]);
  });

  it.each([
    ["while the safety snapshot is stored", "commit:before"],
    ["right after the safety snapshot was stored", "commit:after"],
  ] as const)("%s", async (_name, point) => {
    const isThere = await fixture.mark();
    const input = await fixture.look();
    const held = await fixture.snapkeep().holdNext(point);
    const id = await fixture.start(input);
    await held.reached;
    await fixture.killAndStartAgain();
    const row = await fixture.read(id);
    expect(row).toMatchObject({ state: "failed", phase: "done", bytesSent: 0, verdict: null });
    expect(row.outcomeText).toBe(nothingSent);
    expect(await isThere()).toBe(true);
    expect(await fixture.outcomes(row)).toEqual(["intent", "failed"]);
    expect(putRequests()).toEqual([]);
  });

  it("when the safety snapshot is verified, and the archive is still being checked", async () => {
    const isThere = await fixture.mark();
    const input = await fixture.look();
    const opened = await fixture.snapkeep().holdNext("open:before");
    const id = await fixture.start(input);
    await opened.reached;
    await waitFor("the safety snapshot", async () =>
      (await fixture.read(id)).safetySnapshot?.state === "verified" ? true : null,
    );
    await fixture.killAndStartAgain();
    expect(await fixture.read(id)).toMatchObject({
      state: "failed",
      bytesSent: 0,
      outcomeText: nothingSent,
      safetySnapshot: { state: "verified" },
    });
    expect(await isThere()).toBe(true);
    expect(putRequests()).toEqual([]);
  });
});

it("after recording the first byte, of which Consul has received none: it compares before it reports that", async () => {
  const isThere = await fixture.mark();
  const held = await fixture.proxy.hold({ afterBytes: 0 }, put);
  const id = await fixture.begin();
  await held.reached;
  expect(putRequests()).toMatchObject([{ requestBodyBytes: 0 }]);
  expect(await fixture.read(id)).toMatchObject({ cancellable: false });
  await fixture.inPhase(id, "applying");
  await fixture.killAndStartAgain(fixture.release);
  const row = await fixture.ended(id);
  expect(row).toMatchObject({ state: "unknown", verdict: "safety", consulStatus: null });
  expect(row.outcomeText).toMatch(/but the whole archive was sent, so Consul may still apply it\.$/);
  expect(await fixture.outcomes(row)).toEqual(["intent", "unknown"]);
  expect(await isThere()).toBe(true);
});
