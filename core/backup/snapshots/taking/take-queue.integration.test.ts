import { afterAll, beforeAll, expect, it } from "vitest";
import { openRestoreFixture, quickRestores } from "#testing/fixtures/restore-fixture.ts";
import { waitFor } from "#testing/wait-for.ts";

let fixture: Awaited<ReturnType<typeof openRestoreFixture>>;
let release: () => void = () => undefined;

const take = () => fixture.snapkeep().beginTake({ datacenter: "dc2" });
const inPhase = (id: string, phase: string) =>
  waitFor(`${id} to be ${phase}`, async () => {
    const row = await fixture.snapkeep().snapshotRow(id);
    if (row?.progress == null) throw new Error(`It is ${row?.state}: ${row?.failureText}`);
    return row.progress.phase === phase ? row : null;
  });

/** Blocks two snapshots of dc2 in the middle until `release`, which is the maximum in parallel. */
async function holdTwo(): Promise<string[]> {
  const until = new Promise<void>((resolve) => {
    release = resolve;
  });
  const stall = { kind: "at-response-byte", atByte: 1_000, run: () => until } as const;
  // Blocks any number of requests: waiting snapshots send theirs only when all may continue.
  await fixture.proxy.clear();
  await fixture.proxy.use(stall, { method: "GET", path: /^\/v1\/snapshot\?.*dc=dc2/ });
  const held = [await take(), await take()];
  for (const id of held) await inPhase(id, "streaming");
  return held;
}

beforeAll(async () => {
  fixture = await openRestoreFixture(async () => undefined, {
    env: { ...quickRestores, SNAPKEEP_TAKES_AT_ONCE: "2" },
  });
});

afterAll(async () => {
  release();
  await fixture?.close();
});

it("a third snapshot waits and shows it, can be cancelled, and has the time of its request to Consul", async () => {
  const held = await holdTwo();
  const cancelled = await take();
  const id = await take();
  for (const one of [cancelled, id]) await inPhase(one, "waiting");
  await fixture.snapkeep().execute("snapshots.cancel", { id: cancelled });
  expect(await fixture.snapkeep().snapshotRow(cancelled)).toMatchObject({
    state: "cancelled",
    failureText: "Cancelled by ada. Nothing was stored.",
  });
  const goneOnMs = Date.now();
  release();
  for (const one of [...held, id])
    expect(await fixture.snapkeep().waitForSnapshot(one)).toMatchObject({ state: "verified" });
  const row = await fixture.snapkeep().snapshotRow(id);
  expect(Date.parse(row?.takenAt ?? "")).toBeGreaterThanOrEqual(goneOnMs);
});

it("a stop cancels a waiting snapshot, with the reason", async () => {
  await holdTwo();
  const id = await take();
  await inPhase(id, "waiting");
  await fixture.startAgain(() => release());
  expect(await fixture.snapkeep().snapshotRow(id)).toMatchObject({
    state: "failed",
    failureText: "Snapkeep stopped before the snapshot was complete. Nothing was stored.",
  });
});

it("a restore takes its safety snapshot before waiting ones", async () => {
  await holdTwo();
  const waiting = await take();
  await inPhase(waiting, "waiting");
  const { state, safetySnapshot } = await fixture.restore();
  expect(state).toBe("succeeded");
  expect(await fixture.snapkeep().snapshotRow(safetySnapshot?.id ?? "")).toMatchObject({ state: "verified" });
  expect((await fixture.snapkeep().snapshotRow(waiting))?.progress?.phase).toBe("waiting");
});
