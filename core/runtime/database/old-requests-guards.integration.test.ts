import { expect, it } from "vitest";
import type { Prisma } from "#core/engine/db/generated/client.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { createRequestInputs } from "#core/platform/approvals/index.ts";
import { createSystemSubject } from "#core/platform/audit/index.ts";
import { listUndos } from "#core/restore/partial/index.ts";
import { schedule, settingsWith } from "#testing/data/protection-settings.ts";
import {
  type ApprovalFixture,
  at,
  dc1,
  partialRestoreRow,
  prepareApprovalFixture,
  request,
  tokenOf,
  user,
} from "#testing/fixtures/approval-fixture.ts";
import { convertOldRequests } from "./old-requests.ts";

const [ada, bob] = [user("ada"), user("bob")];
const snapkeep: Caller = { kind: "system", name: "Snapkeep" };
const input = { ...dc1, cron: "0 0 * * *" };
let fixture: ApprovalFixture;
let planCount = 0;
prepareApprovalFixture((opened) => {
  fixture = opened;
});

/** Runs twice, as after a crash. */
async function convert(scheduleMs = 0) {
  const schedules = [schedule({ ...dc1, updatedAt: at(scheduleMs).toISOString() })];
  const deps = { ...fixture.services, readSettings: async () => settingsWith({ schedules }) };
  await convertOldRequests(deps);
  await convertOldRequests(deps);
  return fixture.prisma.approval.findMany({ orderBy: { at: "asc" } });
}

/** A waiting request as the SQL migration leaves it. */
const addOldRequest = (more: Partial<Prisma.ApprovalCreateInput>, atMs = 0) =>
  fixture.prisma.approval.create({
    data: {
      ...{ id: `y-${atMs}`, state: "waiting", operation: "schedules.save", basis: "effect 1f", ...dc1 },
      ...{
        byUserId: "ada",
        byName: "ada",
        at: at(atMs),
        expiresAt: at(atMs),
        inputJson: JSON.stringify(input),
      },
      text: "turn off the live check and raise the objective from 1 hour to 2 hours (dc1 in prod (eu))",
      ...more,
    },
  });

/** The audit log outlives a test, so each plan has its own ID. */
async function addPlan(more: Parameters<typeof partialRestoreRow>[1] = {}): Promise<string> {
  planCount += 1;
  return (await fixture.prisma.recovery.create({ data: partialRestoreRow(`v-${planCount}`, more) })).id;
}

function log(
  action: string,
  caller: Caller,
  targetId: string,
  outcome: "ok" | "intent",
  correlationId = action,
) {
  const subject = createSystemSubject({
    action,
    by: "",
    target: { id: targetId, label: "" },
    reason: "why",
    correlationId,
  });
  const requestId = `${planCount} ${caller.name}`;
  return fixture.services.audit.write({ ...subject, caller, request: { ...request, requestId } }, outcome);
}

it.each([
  ["the version of its setting", 0, at(0).toISOString()],
  ["a version that can't match if its setting was edited later", 1, "edited"],
])("a waiting change gets an encrypted input, today's wording and %s", async (_, scheduleMs, version) => {
  await addOldRequest({});
  const [record = expect.unreachable()] = await convert(scheduleMs);
  expect(record).toMatchObject({
    state: "waiting",
    inputJson: null,
    expiresAt: at(7 * dayMs),
    basis: "raise the RPO from 1 hour to 2 hours and stop checking for deletions between snapshots",
  });
  const inputs = createRequestInputs(fixture.services.box);
  expect(inputs.decrypt(record)).toEqual(input);
  expect(Object.values(inputs.readShown(record).requestDetails?.versions ?? {})).toEqual([version]);
});

it.each<[string, Partial<Prisma.ApprovalCreateInput>, string]>([
  ["for a silence still waits", { operation: "silences.create", basis: "silence" }, "waiting"],
  ["without anything to compare with is outdated", { basis: "" }, "outdated"],
  ["whose key is lost is outdated", { inputJson: "null", sealedInput: "unreadable" }, "outdated"],
])("a request %s", async (_, more, state) => {
  await addOldRequest(more);
  const [record] = await convert();
  expect([record?.state, record?.inputJson, record?.sealedInput === null]).toEqual([
    state,
    null,
    state !== "waiting",
  ]);
});

it("only the latest request for a plan still waits, until the plan expires", async () => {
  const basis = await addPlan({ selectionJson: '[{"folder":"shop/"}]' });
  for (const atMs of [1, 2])
    await addOldRequest({ operation: "recoveries.apply", basis, inputJson: '{"reason":"why"}' }, atMs);
  await log("recovery.apply.request", ada, basis, "ok");
  expect(await convert()).toMatchObject([
    { state: "outdated" },
    { state: "waiting", reason: "why", revertedFolder: "shop/", expiresAt: at(dayMs) },
  ]);
});

it.each<[string, Caller | null, string | null]>([
  ["declined", bob, "bob"],
  ["withdrawn", ada, "ada"],
  ["outdated", snapkeep, null],
  ["expired", null, null],
])("a request that was %s gets its row from the audit log", async (state, ender, endedByName) => {
  const basis = await addPlan();
  await log("recovery.apply.request", ada, basis, "ok", `y-${basis}`);
  if (ender !== null) await log("approval.decline", ender, `y-${basis}`, "ok");
  expect(await convert()).toMatchObject([
    { id: `y-${basis}`, basis, state, byUserId: "ada", reason: "why", endedByName },
  ]);
});

it("an approved plan gets its request and its undos", async () => {
  const basis = await addPlan({
    state: "undone",
    byName: "bob",
    reason: "why",
    appliedAt: at(1),
    undoneAt: at(2),
  });
  await log("recovery.apply.request", tokenOf(null), basis, "ok", `y-${basis}`);
  await log("approval.agree", bob, `y-${basis}`, "intent");
  await log("recovery.apply", bob, basis, "intent");
  await log("recovery.undo", ada, basis, "intent");
  expect(await convert()).toMatchObject([
    { state: "approved", byName: "script", byTokenId: "t-1", at: at(0), endedByName: "bob", endedAt: at(1) },
  ]);
  expect(listUndos(await fixture.prisma.recovery.findFirstOrThrow())).toMatchObject([
    { byName: "ada", reason: "why" },
  ]);
});

it("a declined restore gets the name of who declined it", async () => {
  await addOldRequest({ operation: "restores.request", basis: "r-1", state: "declined", inputJson: "null" });
  await log("restore.decline", bob, "r-1", "ok");
  expect(await convert()).toMatchObject([{ state: "declined", endedByName: "bob", endReason: "why" }]);
});
