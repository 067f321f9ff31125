import { afterAll, beforeAll, expect, it } from "vitest";
import { type AuditFixture, openAuditFixture } from "#testing/fixtures/audit-fixture.ts";
import type { AuditOutcome } from "../contract.ts";
import { createSystemRequest, createSystemSubject } from "../system-subject.ts";

type Step = Record<"action" | "by" | "target" | "reason" | "http" | "correlation", string> & {
  outcome: AuditOutcome;
};

let fixture: AuditFixture;
let stories = 0;
beforeAll(async () => {
  fixture = await openAuditFixture();
});
afterAll(() => fixture.close());

const start: Step = {
  action: "recovery.apply",
  by: "grace",
  outcome: "intent",
  target: "v-1",
  reason: "outage",
  http: "req-2",
  correlation: "x-start",
};
const approval: Step = { ...start, action: "approval.agree", target: "y-1", correlation: "x-approval" };
const request: Step = {
  ...start,
  action: "recovery.apply.request",
  by: "ada",
  outcome: "ok",
  http: "req-1",
  correlation: "y-1",
};
/** As versions up to 1.6 wrote it. */
const unlinked: Step = { ...request, correlation: "x-request" };
const ofCarl: Step = { ...unlinked, by: "carl", correlation: "y-2" };
const run: Step = { ...start, action: "restore.run", target: "r-1" };
const fullRequest: Step = { ...request, action: "restore.request", target: "r-1", correlation: "x-start" };
const fullApproval: Step = { ...approval, action: "restore.approve", target: "r-1", outcome: "ok" };
const setting: Step = { ...start, action: "schedule.set", target: "h-1", outcome: "ok" };

// biome-ignore format: a table
it.each<[string, string | null, Step[]]>([
  ["it was requested and approved", "ada", [request, approval, start]],
  ["another user requested the same", "ada", [request, ofCarl, approval, start]],
  ["the approval was for something else", null, [request, { ...approval, http: "req-3" }, start]],
  ["the approval was refused", null, [request, approval, { ...approval, outcome: "denied" }, start]],
  ["the action was refused", null, [request, approval, { ...start, outcome: "failed" }]],
  ["a restart has ended it", "ada", [request, approval, start, { ...start, by: "restart", outcome: "failed", http: "req-3" }]],
  ["it undoes an approved plan", null, [request, approval, start, { ...start, action: "recovery.undo", http: "req-3", correlation: "x-undo" }]],
  ["the request is unlinked", "ada", [unlinked, approval, start]],
  ["two unlinked requests fit", "ada or carl", [unlinked, ofCarl, approval, start]],
  ["the approver made an unlinked request, too", "ada", [unlinked, { ...ofCarl, by: "grace" }, approval, start]],
  ["the unlinked request failed", "unknown", [{ ...unlinked, outcome: "failed" }, approval, start]],
  ["the unlinked request was for another plan", "unknown", [{ ...unlinked, target: "v-2" }, approval, start]],
  ["the unlinked request had another reason", "unknown", [{ ...unlinked, reason: "a test" }, approval, start]],
  ["it changes a setting", "ada", [{ ...request, action: "schedule.set.request" }, approval, setting]],
  ["it changes a setting without a link", null, [{ ...unlinked, action: "schedule.set.request" }, approval, setting]],
  ["it is a full restore", "ada", [fullRequest, run, fullApproval, { ...run, outcome: "ok" }]],
  ["a full restore's approval was refused", null, [fullRequest, { ...fullApproval, outcome: "failed" }, run]],
  ["it rolls back an approved restore", null, [fullRequest, run, fullApproval, { ...run, http: "req-3", correlation: "x-back" }]],
])("if %s, the last entry's requester is %s", async (_, requestedBy, steps) => {
  const { audit } = fixture;
  stories += 1;
  const own = (id: string): string => `${id}.${stories}`;
  let last = 0;
  for (const { target, http, correlation, outcome, ...step } of steps) {
    const subject = createSystemSubject({ ...step, target: { id: own(target), label: target }, correlationId: own(correlation) });
    last = await audit.write({ ...subject, request: { ...createSystemRequest(), requestId: own(http) } }, outcome);
  }
  const entry = await audit.get(last);
  const users = (await audit.approvals.loadForEntries([entry]))(entry);
  expect(users && [users.requestedBy, users.approvedBy]).toEqual(requestedBy && [requestedBy, "grace"]);
});
