import { describe, expect, it } from "vitest";
import { user } from "#testing/fixtures/approval-fixture.ts";
import { dc1 } from "#testing/fixtures/deletion-fixture.ts";
import { prepareHistoryFixtures } from "#testing/fixtures/history-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createAlertService } from "./service.ts";
import { createSilenceInput } from "./silences/silence-contract.ts";
import { createSilenceService } from "./silences/silence-service.ts";
import { createAlertStore } from "./store.ts";

const newFixture = prepareHistoryFixtures();
const input = createSilenceInput.parse({ alerts: ["a"], minutes: 60, reason: "upgrade" });
const status = { ...dc1, health: { state: "ok" }, objectiveMinutes: 60, removal: null, lastGood: null };

/** dc1 has an open alert, which is silenced. */
async function openFixture() {
  const { db, clock, addAlert } = await newFixture();
  await addAlert({ id: "a" });
  const store = createAlertStore(db);
  const facts = async (): Promise<object> => ({ datacenters: [status] });
  const supervisor: object = { listWorkerStates: () => [] };
  const deps = { store, clock, facts, supervisor } as Parameters<typeof createAlertService>[0];
  const silences = createSilenceService(deps);
  await store.putSilences(
    [silences.buildDraft(input, await silences.resolveScopes(input, null), "ada")],
    db.prisma,
  );
  return { silences, alerts: createAlertService(deps) };
}

describe.each([
  ["dc1", true],
  ["dc2", false],
])("an operator of %s", (datacenter, isSeen) => {
  const operator = user("bob", "operator", { ...dc1, datacenter });

  it(`sees whether dc1 can be restored: ${isSeen}`, async () => {
    const { alerts } = await openFixture();
    expect((await alerts.list(operator)).datacenters).toHaveLength(Number(isSeen));
  });

  it(`sees the silence of an alert of dc1: ${isSeen}`, async () => {
    const { silences } = await openFixture();
    expect(await silences.list(operator)).toHaveLength(Number(isSeen));
  });

  it(`can choose an alert of dc1 for a silence: ${isSeen}`, async () => {
    const { silences } = await openFixture();
    expect(await refusal(silences.resolveScopes(input, operator))).toMatch(isSeen ? /^ok$/ : /^not_found/);
  });
});
