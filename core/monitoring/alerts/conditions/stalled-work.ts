import { stalledAfterMinutes, type WorkerState } from "#core/kernel/workers/supervisor.ts";
import type { WorkerName } from "#core/kernel/workers/worker-names.ts";
import type { AlertContent, AlertOutcomeRule, AlertWording } from "./condition.ts";
import { createLinkAction, listReasons } from "./condition-text.ts";

/** Each completes "Snapkeep can't …". The most urgent one comes first, because it becomes the title. */
const taskTexts: Record<WorkerName, string> = {
  schedules: "take scheduled snapshots",
  alerts: "keep its alerts up to date",
  health: "check the health of datacenters",
  "live checks": "check datacenters for missing records",
  summaries: "search new snapshots for losses",
  outages: "find the writes that an outage has lost",
  "second looks": "confirm losses with a second snapshot",
  copies: "copy snapshots to destinations",
  "database backups": "back up its own database",
  retention: "apply retention rules",
  "archive checks": "check stored archives for damage",
  drills: "start scheduled restore drills",
  "late restores": "find out whether Consul has applied a restore",
  "open repairs": "check whether restores still need a repair",
  "restore requests": "close expired requests for approval",
  "audit feed": "send audit entries to your SIEM",
  safeguards: "record its safeguards for evidence reports",
  "audit chain": "verify and archive the audit log",
  "audit anchors": "anchor the audit log",
  "refusal summaries": "write repeated denials to the audit log",
  "unused links": "write unused links to the audit log",
  "disk reserve": "reserve disk space for its database",
  "running time": "save the time by which snapshots age",
  "snapshot cleanup": "finish interrupted snapshots and deletions",
  "plan cleanup": "delete the saved values of old partial restores",
  "comparison cleanup": "delete the files of old comparisons",
  watchdog: "notify you if its alerts stop",
};
const orListFormat = new Intl.ListFormat("en-GB", { type: "disjunction" });

const isStalled = ({ state }: WorkerState): boolean => state === "hangs" || state === "fails";

function describeStalledWorkers(workers: readonly WorkerState[], ending: string): AlertWording {
  const stalledTasks = new Set(workers.map(({ name }) => taskTexts[name]));
  const [first, ...others] = Object.values(taskTexts).filter((task) => stalledTasks.has(task));
  const detail = others.length === 0 ? ending : `It also can't ${orListFormat.format(others)}. ${ending}`;
  return { title: `Snapkeep can't ${first}.`, detail, reasons: workers.map(({ name }) => name).join(",") };
}

/** One alert for all workers that hang or keep failing, because one fault often stops many. */
export function findStalledWork(workers: readonly WorkerState[]): { content: AlertContent }[] {
  const stalled = workers.filter(isStalled);
  if (stalled.length === 0) return [];
  const ending = stalled.some(({ state }) => state === "hangs")
    ? `This work has made no progress for at least ${stalledAfterMinutes} minutes. Restart Snapkeep.`
    : `This work has failed for at least ${stalledAfterMinutes} minutes. Snapkeep keeps trying, and its log has the cause.`;
  const action = createLinkAction("What to do", "/manual/troubleshooting#background-work");
  return [{ content: { severity: "warning", ...describeStalledWorkers(stalled, ending), action } }];
}

/** The same alert as the check of alerts would find, if that check is among what has stopped. */
export function findStalledAlertCheck(workers: readonly WorkerState[]) {
  const [finding] = workers.some((worker) => worker.name === "alerts" && isStalled(worker))
    ? findStalledWork(workers)
    : [];
  const scope = { clusterId: null, clusterName: "", datacenter: null };
  return finding === undefined
    ? null
    : ({ key: "workers", condition: "workers", ...scope, ...finding.content } as const);
}

/** A restart forgets which workers had stopped, but the alert still names their tasks. */
export const judgeStallOutcome: AlertOutcomeRule = (alert, { sources }) => {
  const unproven = sources.supervisor
    .listWorkerStates()
    .filter(({ name, state }) => state !== "works" && listReasons(alert).includes(name));
  if (unproven.length === 0) return { type: "works" };
  return {
    type: "stays",
    ...describeStalledWorkers(unproven, "The alert ends when Snapkeep has seen this work succeed again."),
  };
};
