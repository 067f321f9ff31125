import { afterAll, beforeAll, expect, it } from "vitest";
import { type KillableFixture, openKillableFixture, put } from "#testing/fixtures/killable-fixture.ts";

// Snapkeep is killed while it restores three servers through a client agent.

let fixture: KillableFixture;
beforeAll(async () => {
  fixture = await openKillableFixture(3);
});
afterAll(() => fixture?.close());

it("finds the previous data if the agent only got a part of the archive", async () => {
  const hasLaterKey = await fixture.mark();
  const held = await fixture.proxy.hold({ afterBytes: 500 }, put);
  const id = await fixture.begin();
  await held.reached;
  await fixture.inPhase(id, "applying");
  await fixture.killAndStartAgain(fixture.release);
  expect(await fixture.ended(id)).toMatchObject({ state: "unknown", verdict: "safety" });
  expect(await hasLaterKey()).toBe(true);
});

it("says that the data was restored if only the response was lost, and can roll back", async () => {
  const hasLaterKey = await fixture.mark();
  const held = await fixture.proxy.hold("answer", put);
  const id = await fixture.begin();
  await held.reached;
  await fixture.killAndStartAgain(() => fixture.proxy.clear());
  expect(await fixture.ended(id)).toMatchObject({ state: "succeeded", verdict: "snapshot" });
  expect(await hasLaterKey()).toBe(false);

  const input = { id, confirmDatacenter: "dc1", reason: "the wrong snapshot" };
  const rollback = await fixture.snapkeep().execute("restores.returnToSafety", input);
  expect(await fixture.ended(rollback.id)).toMatchObject({ state: "succeeded", verdict: "snapshot" });
  expect(await hasLaterKey()).toBe(true);
});
