import { z } from "zod";
import type { ScheduledDatacenter, ScheduleList } from "#core/backup/schedules/contract.ts";
import type { RunState } from "#core/backup/schedules/names.ts";
import { defineOperation } from "#core/engine/db/index.ts";
import { createDatacenterLabeler, type DatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { formatAndList, formatShortList } from "#core/kernel/text/format-text.ts";
import { formatUtcShort } from "#core/kernel/text/time-text.ts";
import { type AlertView, alertList } from "#core/monitoring/alerts/contract.ts";
import { joinSentences, stripFullStop } from "#core/monitoring/datacenters/index.ts";
import type { Services } from "../../services.ts";

const namesMax = 3;

const schedulesAnswer = z.object({
  tone: z.enum(["good", "warn", "bad", "idle"]),
  title: z.string(),
  detail: z.string(),
  /** The alert whose action helps. */
  alarm: alertList.shape.alarms.element.nullable(),
  /** The datacenter named in the title, if it has no schedule. */
  without: z.object({ clusterId: z.string(), datacenter: z.string() }).nullable(),
});
type SchedulesAnswer = z.infer<typeof schedulesAnswer>;

type Deps = Pick<Services, "alerts" | "clock" | "schedules">;

export const createSchedulesAnswerOperations = ({ alerts, clock, schedules }: Deps) => ({
  "schedules.verdict": defineOperation({
    api: ["GET /schedules/verdict", "Get whether all datacenters are backed up on schedule"],
    sharesRun: true,
    output: schedulesAnswer,
    // An alert can contain names of keys.
    permission: "snapshot.read",
    audit: "none",
    auditAction: "schedule.list",
    target: () => ({ kind: "cluster", id: null, label: "clusters" }),
    async run({ caller, reach }) {
      const viewer = caller.kind === "system" ? null : caller;
      return buildSchedulesAnswer(await schedules.list(reach), await alerts.listOpen(viewer), clock.nowMs());
    },
  }),
});

/** Says whether all datacenters are backed up, based on the worst known problem. */
export function buildSchedulesAnswer(
  { places: datacenters, schedules }: ScheduleList,
  alerts: readonly AlertView[],
  now: number,
): SchedulesAnswer {
  const labelDatacenter = createDatacenterLabeler(datacenters);
  const { formatDatacenterNames, onTime, next } = buildScheduleTexts(datacenters, labelDatacenter, now);
  const open = alerts.filter(({ endedAt, severity }) => endedAt === null && severity !== "notice");
  const findOpenAlert = (dc: ScheduledDatacenter): AlertView | null =>
    open.find((alert) => alert.clusterId === dc.clusterId && alert.datacenter === dc.datacenter) ?? null;
  const nothing = { alarm: null, without: null };
  const filterByLastRun = (...states: RunState[]) =>
    datacenters.filter(({ lastRun }) => states.some((state) => state === lastRun?.state));

  const failed = filterByLastRun("failed", "retrying");
  const [first] = failed;
  if (first !== undefined) {
    const why = first.lastRun?.text ?? "";
    const title =
      failed.length === 1
        ? `The last run of ${labelDatacenter(first)} failed`
        : `The last runs of ${failed.length} datacenters failed`;
    const at = formatUtcShort(first.lastRun?.dueAt, now);
    const detail = [`${why === "" ? "It failed" : stripFullStop(why)} at ${at}.`, onTime, next];
    return { ...nothing, tone: "bad", title, detail: joinDetail(detail), alarm: findOpenAlert(first) };
  }
  const [worst] = open.filter(({ severity, clusterId }) => severity === "critical" || clusterId !== null);
  if (worst !== undefined) {
    const tone = worst.severity === "critical" ? "bad" : "warn";
    return {
      ...nothing,
      tone,
      title: stripFullStop(worst.title),
      detail: joinDetail([worst.detail, next]),
      alarm: worst,
    };
  }
  const [unplanned, ...others] = datacenters.filter(({ scheduleId }) => scheduleId === null);
  if (unplanned !== undefined) {
    const title =
      others.length === 0
        ? `${labelDatacenter(unplanned)} has no schedule`
        : `${others.length + 1} datacenters have no schedule`;
    const detail = joinDetail(["Snapshots are only taken manually there.", next]);
    return { ...nothing, tone: "warn", title, detail, without: unplanned };
  }
  const off = datacenters.filter((dc) =>
    schedules.some((schedule) => schedule.id === dc.scheduleId && !schedule.enabled),
  );
  if (off.length > 0) {
    const title = `Snapshots of ${formatDatacenterNames(off)} are paused`;
    const detail = joinDetail(["The schedule is disabled.", next]);
    return { ...nothing, tone: "warn", title, detail };
  }
  const poor = filterByLastRun("stale", "missed", "skipped");
  if (poor.length > 0) {
    const title = `The last run of ${formatDatacenterNames(poor)} left no good snapshot`;
    return { ...nothing, tone: "warn", title, detail: joinDetail([onTime, next]) };
  }
  const waiting = datacenters.filter(({ lastRun }) => lastRun === null);
  if (datacenters.length === 0 || waiting.length > 0) {
    const title =
      datacenters.length === 0
        ? "No datacenters yet"
        : `${formatDatacenterNames(waiting)} ${waiting.length === 1 ? "waits" : "wait"} for the first run`;
    return { ...nothing, tone: "idle", title, detail: next };
  }
  const title =
    datacenters.length === 1
      ? `${formatDatacenterNames(datacenters)} is backed up on schedule`
      : `${datacenters.length === 2 ? "Both" : `All ${datacenters.length}`} datacenters are backed up on schedule`;
  return { ...nothing, tone: "good", title, detail: next };
}

const joinDetail = (texts: readonly string[]): string => joinSentences(...texts);

function buildScheduleTexts(
  datacenters: readonly ScheduledDatacenter[],
  labelDatacenter: DatacenterLabeler,
  now: number,
) {
  const formatDatacenterNames = (some: readonly ScheduledDatacenter[]): string =>
    (some.length > namesMax ? formatShortList : formatAndList)(some.map(labelDatacenter));
  const fine = datacenters.filter(({ lastRun }) => lastRun?.state === "verified");
  const coming = datacenters
    .filter(({ nextAt }) => nextAt !== null)
    .sort((a, b) => Date.parse(a.nextAt ?? "") - Date.parse(b.nextAt ?? ""))
    .slice(0, 2)
    .map((dc) => `${labelDatacenter(dc)} at ${formatUtcShort(dc.nextAt, now)}`);
  return {
    formatDatacenterNames,
    onTime: fine.length === 0 ? "" : `${formatDatacenterNames(fine)} ran on time.`,
    next: coming.length === 0 ? "" : `Next: ${coming.join(", ")}.`,
  };
}
