import type { Evidence } from "./contract.ts";
import { labelOf } from "./labels.ts";
import { html, type Markup } from "./markup.ts";
import { bad, type Cell, day, span, table, time } from "./page-parts.ts";

type Datacenter = Evidence["datacenters"][number];

/** The rules, figures, drills and restores of a datacenter. */
export function datacenterPart(one: Datacenter): Markup {
  const { runs, snapshots, copies, drills, restores } = one;
  const rollbacks = restores.filter(({ rollbackOf }) => rollbackOf !== null);
  return html`<h2>${labelOf(one)}</h2>
${table(
  ["RPO now", "Schedule", "Retention"],
  [
    [
      one.objectiveMinutes === null ? "cluster removed" : span(one.objectiveMinutes),
      one.schedule ?? "none",
      one.retention ?? "nothing is deleted automatically",
    ],
  ],
)}
<h3>RPO in this period</h3>
${table(
  ["From", "Until", "RPO", "Longest time without a good snapshot", "Result"],
  one.objectives.map(({ from, until, minutes, longestGapMinutes, isMet }) => [
    time(from),
    time(until),
    span(minutes),
    span(longestGapMinutes),
    isMet ? "met" : html`<span class="bad">missed</span>`,
  ]),
)}
${one.objectiveAssumedUntil === null ? "" : html`<p class="n">No RPO is recorded before ${time(one.objectiveAssumedUntil)}, so the first known one is used.</p>`}
<h3>Scheduled snapshots</h3>
${table(
  [
    "Due",
    "Taken",
    "Taken late",
    "Stale",
    "Failed",
    "Missed",
    "Skipped",
    "Longest time without a good snapshot",
  ],
  [
    [
      runs.due,
      runs.done,
      runs.late,
      bad(runs.stale),
      bad(runs.failed),
      bad(runs.missed),
      bad(runs.skipped),
      span(snapshots.longestGapMinutes),
    ],
  ],
)}
${
  runs.causes.length === 0
    ? ""
    : table(
        ["Cause", "Runs"],
        runs.causes.map(({ text, count }) => [text, count]),
      )
}
<p>Days without a good snapshot${one.addedAt === null ? "" : ` since the cluster was added on ${day(one.addedAt)}`}${one.removedAt === null ? "" : ` until it was removed on ${day(one.removedAt)}`}: ${snapshots.daysWithout.length === 0 ? "none" : snapshots.daysWithout.map(daysWords).join(", ")}.</p>
<h3>Deleted snapshots</h3>
${deletedTable(one.deleted)}
<h3>Archives and copies</h3>
${table(
  ["Location", "Good", "Damaged or missing", "Fully verified in this period"],
  [
    ["Good snapshots taken", snapshots.good, "", ""],
    ["Archives on the Snapkeep host", "", bad(snapshots.corrupt), snapshots.checked],
    ...copies.map((copy) => [copy.destination, copy.good, bad(copy.bad), copy.checked]),
  ],
)}
<h3>Restore drills</h3>
${table(
  ["Time", "Result", "Records", "Duration", "By"],
  drills.map((drill) => [
    time(drill.at),
    result(drill),
    records(drill),
    seconds(drill.durationMs),
    drill.byName,
  ]),
)}
<h3>Restores</h3>
${restoresTable(restores.filter(({ rollbackOf }) => rollbackOf === null))}
${rollbacks.length === 0 ? "" : html`<h3>Rollbacks</h3>${restoresTable(rollbacks)}`}
<h3>Partial restores</h3>
${table(
  ["Time", "Action", "Selected", "Result", "By", "Approved by", "Reason"],
  one.partialRestores.map(({ at, action, selected, outcome, text, byName, approvedBy, reason }) => [
    time(at),
    action === "undo" ? "undo" : "restore",
    selected.join(", "),
    outcome === "ok" ? (text ?? "") : html`<span class="bad">${outcome ?? "running"}</span><br>${text ?? ""}`,
    byName,
    approvedBy ?? "not required",
    reason,
  ]),
)}`;
}

export const deletedTable = (deleted: Datacenter["deleted"]): Markup =>
  table(
    ["Deleted by", "Count", "Snapshots"],
    deleted.map(({ byName, count, newest }) => [
      byName,
      count,
      `${newest.join(", ")}${count > newest.length ? ` and ${count - newest.length} more` : ""}`,
    ]),
  );

const restoresTable = (restores: Datacenter["restores"]): Markup =>
  table(
    ["Time", "ID", "Result", "Records", "Duration", "By", "Approved by", "Reason"],
    restores.map((restore) => [
      time(restore.at),
      restore.rollbackOf === null ? restore.id : `${restore.id}, rolls back ${restore.rollbackOf}`,
      result(restore),
      records(restore),
      seconds(restore.durationMs),
      restore.byName,
      restore.approvedBy ?? "not required",
      restore.reason,
    ]),
  );

const daysWords = ({ from, to }: { from: string; to: string }): string =>
  from === to ? from : `${from} to ${to}`;
const seconds = (ms: number | null): string => (ms === null ? "" : `${Math.round(ms / 100) / 10} s`);
const records = ({ records: found }: Datacenter["drills"][number]): string =>
  found === null
    ? "not compared"
    : `${found.wanted}, ${found.different === 0 ? "all match the snapshot" : `${found.different} different`}`;
const result = ({ state, text }: Datacenter["drills"][number]): Cell =>
  ["passed", "succeeded"].includes(state)
    ? state
    : html`<span class="bad">${state}</span>${text === null ? "" : html`<br>${text}`}`;
