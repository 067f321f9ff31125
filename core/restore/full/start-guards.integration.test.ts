import { beforeEach, expect, it } from "vitest";
import type { Prisma } from "#core/engine/db/generated/client.ts";
import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { toStartedBy } from "#core/platform/jobs/index.ts";
import {
  type ApprovalFixture,
  at,
  dc1,
  partialRestoreRow,
  prepareApprovalFixture,
  restoreRow,
  user,
} from "#testing/fixtures/approval-fixture.ts";
import type { SnapshotChange } from "#testing/fixtures/deletion-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createAuthMethodBackupService } from "./auth-methods/saved-auth-methods.ts";
import { preflightValidMs, startRestoreInput } from "./contract.ts";
import { parsePreflightChecks } from "./preflight/check-result.ts";
import { createPreflightBinding } from "./preflight-binding.ts";
import { createRestoreRepairs } from "./repairs/service.ts";
import { assertSafetySnapshotVerified } from "./run/final-checks.ts";

type RestoreChange = Parameters<typeof restoreRow>[1];
type Situation = {
  input?: object;
  preflight?: Partial<Prisma.RestorePreflightCreateInput>;
  /** An earlier restore, and its safety snapshot. */
  restore?: RestoreChange;
  safety?: SnapshotChange;
  change?: () => unknown;
};

let fixture: ApprovalFixture;
prepareApprovalFixture((opened) => {
  fixture = opened;
});
beforeEach(async () => {
  await fixture.changeCluster({ restoreApproval: "none" });
  await fixture.addSnapshot("s-1");
});

const addRestore = (more: RestoreChange, id = "r-1") =>
  fixture.prisma.restore.create({ data: restoreRow(id, more) });
const check = (name: string, result: string) => ({
  linesJson: JSON.stringify([{ name, result, title: name, detail: "", todo: "", accept: "" }]),
});
const damage = () =>
  fixture.prisma.snapshot.updateMany({
    data: { state: "corrupt", failureCode: "archive_invalid", checkedAt: new Date(Date.now() + dayMs) },
  });
const ok = /^ok$/;

async function start({ input, preflight, restore, safety, change }: Situation): Promise<string> {
  const target = { ...dc1, snapshotId: "s-1" };
  await fixture.prisma.restorePreflight.create({
    data: {
      ...target,
      id: "p-1",
      state: "ready",
      clusterName: "prod",
      byName: "ada",
      correlationId: "x",
      archiveSha256: "checksum",
      clusterUpdatedAt: at(0),
      startedAt: at(0),
      finishedAt: at(0),
      ...preflight,
    },
  });
  await fixture.addSnapshot("s-safety", safety);
  await addRestore({ safetySnapshotId: "s-safety", ...restore });
  await change?.();
  const wanted = startRestoreInput.parse({
    ...target,
    preflightId: "p-1",
    confirmDatacenter: "dc1",
    reason: "a test of restores",
    ...input,
  });
  return refusal(
    fixture.act(user("ada"), (act) => fixture.services.restores.prepare(wanted, toStartedBy(act), act.tx)),
  );
}

it.each<[string, string | RegExp, Situation]>([
  ["everything is in order", ok, {}],
  ["the user typed the cluster, too", ok, { input: { confirmDatacenter: "prod/dc1" } }],
  ["the user typed another cluster", "doesn't match", { input: { confirmDatacenter: "staging/dc1" } }],
  ["the preflight had another snapshot", "another snapshot", { preflight: { snapshotId: "s-2" } }],
  ["the preflight had another archive", "another snapshot", { preflight: { archiveSha256: "other" } }],
  ["the preflight had another cluster", "or target", { preflight: { clusterId: "c-2" } }],
  ["the preflight had another datacenter", "or target", { preflight: { datacenter: "dc2" } }],
  ["the preflight has failed", "hasn't finished", { preflight: { state: "failed" } }],
  ["the preflight is about to expire", ok, { preflight: { finishedAt: at(-preflightValidMs) } }],
  ["the preflight has expired", "out of date", { preflight: { finishedAt: at(-preflightValidMs - 1) } }],
  ["the clock was set back", "out of date", { preflight: { finishedAt: at(minuteMs + 1) } }],
  ["the checks are unreadable", "can't read", { preflight: { linesJson: "[{}]" } }],
  ["the cluster was edited", "settings have changed", { preflight: { clusterUpdatedAt: at(-1) } }],
  ["the datacenter was restored since", "has been restored", { restore: { sendNumber: 1 } }],
  [
    "another datacenter is being restored",
    ok,
    { restore: { sendNumber: 1, state: "running", datacenter: "dc2" } },
  ],
  [
    "another cluster is being restored",
    ok,
    { restore: { sendNumber: 1, state: "running", clusterId: null } },
  ],
  ["a restore is running", "Another restore", { restore: { state: "running" } }],
  ["a restore was interrupted", "Another restore", { restore: { state: "interrupted" } }],
  [
    "a partial restore is writing",
    "A partial restore",
    {
      change: () => fixture.prisma.recovery.create({ data: partialRestoreRow("v-1", { state: "applying" }) }),
    },
  ],
  [
    "a blocker is accepted",
    "Blockers",
    { preflight: check("token", "block"), input: { accepted: ["token"] } },
  ],
  ["a warning is accepted", ok, { preflight: check("token", "warning"), input: { accepted: ["token"] } }],
  [
    "another warning is accepted",
    "Accept the warnings",
    { preflight: check("token", "warning"), input: { accepted: ["age"] } },
  ],
  ["no warning is accepted", "Accept the warnings", { preflight: check("fewer", "warning") }],
  ["its warning is routine", ok, { preflight: check("age", "warning") }],
  [
    "a strict caller lacks a routine warning",
    "Accept the warnings",
    { preflight: check("age", "warning"), input: { strict: true } },
  ],
  ["the archive is corrupt", "is corrupt", { change: damage }],
  ["Snapkeep is stopping", /^stopping/, { change: () => fixture.services.restores.stop(0) }],
])("if %s, a restore gets %s", async (_, outcome, situation) => {
  expect(await start(situation)).toMatch(outcome);
  expect(await fixture.prisma.restore.count({ where: { preflightId: "p-1" } })).toBe(outcome === ok ? 1 : 0);
});

const failed = { state: "failed", failureCode: "consul_error" } as const;

it.each<[string, boolean, Situation]>([
  ["the preflight could read the datacenter", false, { preflight: check("impact", "pass") }],
  ["the preflight couldn't read it", true, { preflight: check("impact", "warning") }],
  ["the preflight has another warning", false, { preflight: check("fewer", "warning") }],
  ["one has just failed", true, { safety: failed }],
  ["one failed for its token", false, { safety: { ...failed, failureCode: "consul_denied" } }],
  ["one failed because Snapkeep stopped", false, { safety: { ...failed, failureCode: "stopping" } }],
  ["one failed long ago", false, { safety: failed, restore: { startedAt: at(-preflightValidMs) } }],
  ["one failed in the future", false, { safety: failed, restore: { startedAt: at(1) } }],
  ["one failed in another datacenter", false, { safety: failed, restore: { datacenter: "dc2" } }],
  ["one failed in another cluster", false, { safety: failed, restore: { clusterId: null } }],
  [
    "one failed, and the next worked",
    false,
    { safety: failed, change: () => addRestore({ safetySnapshotId: "s-1" }, "r-2") },
  ],
])("if %s, a restore can skip the safety snapshot: %s", async (_, canSkip, situation) => {
  const input = { withoutSafetyReason: "Consul can't save one", accepted: ["impact", "fewer"] };
  expect(await start({ ...situation, input })).toMatch(canSkip ? ok : "safety snapshot is required");
});

it.each<[string, string | RegExp, () => unknown]>([
  ["intact", ok, () => null],
  ["damaged", "is corrupt", damage],
  ["deleted", "not_found", () => fixture.prisma.snapshot.deleteMany()],
])("if the safety snapshot is %s before the first byte, the restore gets %s", async (_, outcome, change) => {
  await addRestore({ safetySnapshotId: "s-1" });
  await change();
  expect(await refusal(assertSafetySnapshotVerified(fixture.services, "r-1"))).toMatch(outcome);
});

it.each<[string, boolean, RestoreChange]>([
  ["has ended", true, {}],
  ["waits for approval", false, { state: "waiting" }],
  ["is running", false, { state: "running" }],
  ["was interrupted", false, { state: "interrupted" }],
  ["is monitored", false, { phase: "watching", watchUntil: at(hourMs) }],
  ["has an unknown outcome", false, { state: "unknown" }],
  ["had an unknown outcome a year ago", true, { state: "unknown", startedAt: at(-365 * dayMs) }],
  ["runs with other snapshots", true, { state: "running", snapshotId: "s-2", safetySnapshotId: null }],
])("if a restore %s, its snapshot and its safety snapshot can be deleted: %s", async (_, isFree, restore) => {
  await fixture.addSnapshot("s-safety");
  await addRestore({ safetySnapshotId: "s-safety", ...restore });
  for (const id of ["s-1", "s-safety"])
    expect(await refusal(fixture.services.snapshots.remove(id))).toMatch(isFree ? ok : /^conflict/);
});

it.each<[string, string, RestoreChange]>([
  ["it has saved none", "No auth methods", { sealedAuthMethods: null }],
  ["it has sent nothing", "Nothing was sent", { firstByteSentAt: null }],
  ["the cluster was removed", "was removed", { clusterId: null }],
  [
    "the cluster is another Consul now",
    "addresses have changed",
    { addressesJson: '["http://old.invalid"]' },
  ],
  ["it is still running", "is running", { state: "running" }],
])("a restore writes no auth methods back if %s", async (_, reason, change) => {
  const row = await addRestore({
    authMethodsJson: "[]",
    sealedAuthMethods: "",
    firstByteSentAt: at(0),
    ...change,
  });
  expect(
    await refusal(createAuthMethodBackupService(fixture.services).recreateMissingAuthMethods(row, undefined)),
  ).toMatch(reason);
});

it.each<[string, string, RestoreChange, RestoreChange]>([
  ["it has failed", "nothing to repair", { state: "failed" }, {}],
  [
    "the cluster is another Consul now",
    "addresses have changed",
    { addressesJson: '["http://old.invalid"]' },
    {},
  ],
  ["another one is running", "is running", {}, { state: "running" }],
  [
    "another one is running after an unknown outcome",
    "is running",
    { state: "unknown" },
    { state: "running" },
  ],
])("nothing is repaired after a restore if %s", async (_, reason, own, other) => {
  // Without an address, even a repair that wrongly starts sends nothing.
  await fixture.changeCluster({ addressesJson: "[]" });
  const row = await addRestore(own);
  await addRestore(other, "r-2");
  const repairs = createRestoreRepairs(fixture.services);
  expect(await refusal(repairs.repairNodes(row, undefined, true))).toMatch(reason);
  expect(await refusal(repairs.switchClusterToPreviousToken(row))).toMatch(reason);
});

it.each<[string, string | RegExp, RestoreChange, RestoreChange]>([
  ["its outcome is unknown", ok, {}, {}],
  ["it has sent nothing", "nothing to compare", { state: "failed", firstByteSentAt: null }, {}],
  ["a later restore has sent data", "has run since", {}, { sendNumber: 2 }],
  ["another one is running", "is running", {}, { state: "running" }],
  [
    "the cluster is another Consul now",
    "addresses have changed",
    { addressesJson: '["http://old.invalid"]' },
    {},
  ],
  ["it is more than a week old", "a week old", { firstByteSentAt: at(-7 * dayMs - 1) }, {}],
])("if %s, comparing a restore again gets %s", async (_, outcome, own, other) => {
  await addRestore({ state: "unknown", firstByteSentAt: at(0), sendNumber: 1, ...own });
  await addRestore(other, "r-2");
  const comparing = fixture.db.transaction((tx) =>
    fixture.services.restores.prepareRepeatedComparison(
      "r-1",
      { token: undefined, tokenAfter: undefined },
      tx,
    ),
  );
  expect(await refusal(comparing)).toMatch(outcome);
});

it.each([
  ["a passed check", "restore", 0, check("servers", "pass")],
  ["the accepted warning", "restore", 0, check("token", "warning")],
  ["a new warning", "restore", 1, check("servers", "warning")],
  ["a blocker", "restore", 1, check("token", "block")],
  ["a new warning", "rollback", 0, check("servers", "warning")],
  ["a blocker", "rollback", 1, check("servers", "block")],
])("%s right before a %s gives %i reasons to stop", async (_, kind, count, now) => {
  await start({ preflight: check("token", "warning") });
  const binding = createPreflightBinding({
    ...fixture.services,
    checks: { ...fixture.services.preflightChecks, repeatQuickChecks: async () => parsePreflightChecks(now) },
    loadRecord: (id) => fixture.prisma.restorePreflight.findUniqueOrThrow({ where: { id } }),
  });
  expect(
    await binding.recheckForNewProblems(
      { ...dc1, snapshotId: "s-1" },
      kind === "restore" ? "p-1" : null,
      undefined,
    ),
  ).toHaveLength(count);
});
