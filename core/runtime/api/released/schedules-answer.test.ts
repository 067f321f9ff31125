import { expect, it } from "vitest";
import type { ScheduledDatacenter, ScheduleList } from "#core/backup/schedules/contract.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import { buildSchedulesAnswer } from "./schedules-answer.ts";

const now = Date.parse("2026-07-23T03:14:00Z");

function dc(
  datacenter: string,
  state: string | null,
  change: Partial<ScheduledDatacenter> = {},
): ScheduledDatacenter {
  const lastRun = state === null ? null : { state, dueAt: "2026-07-23T02:22:00Z", text: "No cluster leader" };
  const where = { clusterId: "c-1", clusterName: "prod", datacenter };
  return {
    ...where,
    scheduleId: "d-1",
    nextAt: "2026-07-23T03:22:00Z",
    lastRun,
    ...change,
  } as ScheduledDatacenter;
}
const alert = (datacenter: string, severity: AlertView["severity"], title: string): AlertView => ({
  id: title,
  clusterId: "c-1",
  clusterName: "prod",
  datacenter,
  condition: "overdue",
  severity,
  title,
  detail: "",
  action: null,
  since: "",
  endedAt: null,
  told: [],
  silence: null,
});
const answer = (datacenters: ScheduledDatacenter[], alerts: AlertView[] = [], enabled = true) => {
  const schedules = [{ id: "d-1", enabled }] as ScheduleList["schedules"];
  const { tone, title, detail } = buildSchedulesAnswer({ places: datacenters, schedules }, alerts, now);
  return `${tone}: ${title}. ${detail}`;
};

it("is good only when every datacenter has a schedule, a good last run and no alert", () => {
  const fine = [dc("dc1", "verified"), dc("dc2", "verified")];
  expect(answer(fine)).toMatch(/^good: Both datacenters are backed up on schedule\./);
  expect(answer(fine.slice(0, 1))).toMatch(/^good: dc1 is backed up on schedule\./);
  const gone = [alert("dc1", "critical", "dc1 lost 90% of its keys.")];
  expect(answer(fine, gone)).toMatch(/^bad: dc1 lost 90% of its keys\./);
  expect(answer(fine, [alert("dc1", "warning", "The archive is small.")])).toMatch(/^warn: The archive/);
  expect(answer(fine, [alert("dc1", "notice", "A server is down.")])).toMatch(/^good/);
  expect(answer(fine, [{ ...(gone[0] as AlertView), endedAt: "2026-07-23T03:00:00Z" }])).toMatch(/^good/);
  expect(answer(fine, [], false)).toMatch(/^warn: Snapshots of dc1 and dc2 are paused\./);
  for (const state of ["stale", "missed", "skipped"])
    expect(answer([dc("dc1", state)])).toMatch(/^warn: The last run of dc1 left no good snapshot\./);
  expect(answer([dc("dc1", null)])).toMatch(/^idle: dc1 waits for the first run\./);
});

it("reports the worst problem first: a failed run before a datacenter without a schedule", () => {
  const unplanned = dc("new", null, { scheduleId: null, nextAt: null });
  expect(answer([dc("dc1", "verified"), unplanned])).toBe(
    "warn: new has no schedule. Snapshots are only taken manually there. Next: dc1 at 03:22.",
  );
  expect(answer([dc("dc1", "verified"), dc("eu-west", "failed"), unplanned])).toBe(
    "bad: The last run of eu-west failed. No cluster leader at 02:22. dc1 ran on time. Next: dc1 at 03:22, eu-west at 03:22.",
  );
});
