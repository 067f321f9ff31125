import { afterAll, beforeAll, expect, it } from "vitest";
import { createSystemSubject } from "#core/platform/audit/index.ts";
import { type AuditFixture, actOf, openAuditFixture } from "#testing/fixtures/audit-fixture.ts";
import { gatherDisclosures } from "./disclosures.ts";
import { allTime } from "./slices.ts";
import { createEvidenceStore } from "./store.ts";

let fixture: AuditFixture;
beforeAll(async () => {
  fixture = await openAuditFixture();
  const { write } = fixture.audit;
  for (const [outcome, detail] of [
    ["ok", "2 MB"],
    // As released versions have signed it.
    ["failed", "interrupted after 900 bytes"],
    ["failed", "The link was never used."],
    ["denied", "Requires the restorer role."],
    ["unknown", "Snapkeep stopped before this finished."],
  ] as const) {
    const act = actOf({ action: "snapshot.download", correlationId: detail });
    await write(act, "intent");
    // Without a cluster, as earlier versions wrote it.
    const end = { ...act, target: { id: "s-1", label: "s-1" } };
    await write(
      outcome === "unknown" ? createSystemSubject({ ...end, by: "restart" }) : end,
      outcome,
      detail,
    );
  }
  fixture.now.ms += 1_000;
  await write(actOf({ action: "secret.reveal" }), "ok");
  for (const _ of [1, 2]) await write(actOf({ action: "snapshot.values" }), "ok");
  await write(actOf({ action: "snapshot.pin" }), "ok");
});
afterAll(() => fixture.close());

const ofAda = { byName: "ada", clusterName: "prod", datacenter: "dc1", completed: 1 };
const both = [
  { ...ofAda, action: "download", interrupted: 2 },
  {
    ...ofAda,
    action: "reveal",
    completed: 3,
    interrupted: 0,
    read: { completed: 2 },
    revealed: { completed: 1 },
  },
];

it.each([
  [{}, both],
  [{ clusterId: "c-prod", datacenter: "dc1" }, both],
  [{ clusterId: "c-other" }, []],
  [{ datacenter: "dc2" }, []],
])("a report for %j counts what may have sent its secrets, and nothing else", async (scope, wanted) => {
  const clusters = [{ id: "c-prod", name: "prod" }];
  expect(await gatherDisclosures(createEvidenceStore(fixture.db), allTime, scope, clusters)).toMatchObject(
    wanted,
  );
});
