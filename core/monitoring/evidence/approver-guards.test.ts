import { expect, it } from "vitest";
import { listPartialRestores } from "./partial-restores.ts";

type LogEntry = Parameters<typeof listPartialRestores>[0]["entries"][number];
type EntryChange = Partial<LogEntry>;

const march = { from: new Date("2026-03-01"), until: new Date("2026-04-01") };
const common = { at: march.from, targetId: "v-1", reason: "outage", outcome: "ok", requestId: "req-2" };

/** Ada requests a partial restore, and it starts when Grace approves it. */
function list(changes: { request?: EntryChange; approval?: EntryChange; start?: EntryChange }) {
  const entries = [
    { action: "recovery.apply.request", actorName: "ada", requestId: "req-1", ...changes.request },
    { action: "approval.agree", actorName: "grace", ...changes.approval },
    { action: "recovery.apply", actorName: "grace", outcome: "intent", ...changes.start },
  ].map((entry) => ({ ...common, correlationId: entry.action, ...entry }) as LogEntry);
  return listPartialRestores({ entries, plans: [] }, march).map(({ listed }) => listed);
}

it.each<[string, string, string | null, Parameters<typeof list>[0]]>([
  ["it was requested and approved", "ada", "grace", {}],
  ["the approval was for something else", "grace", null, { approval: { requestId: "req-3" } }],
  ["the approval has no outcome yet", "ada", "grace", { approval: { outcome: "intent" } }],
  ["it undoes the plan", "grace", null, { start: { action: "recovery.undo" } }],
  ["the request failed", "unknown", "grace", { request: { outcome: "failed" } }],
  ["the request was for another plan", "unknown", "grace", { request: { targetId: "v-2" } }],
  ["the request had another reason", "unknown", "grace", { request: { reason: "a test" } }],
])("if %s, a partial restore is by %s and approved by %s", (_, byName, approvedBy, changes) => {
  expect(list(changes)).toMatchObject([{ byName, approvedBy, outcome: null }]);
});

it.each([
  ["before", new Date("2026-02-28")],
  ["after", march.until],
])("a partial restore %s the period isn't listed", (_, at) => {
  expect(list({ start: { at } })).toEqual([]);
});
