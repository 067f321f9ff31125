import { placeName } from "#app/_client/place-name.ts";
import { ageWords } from "#app/_ui/age-words.ts";
import { type StripDay, toStripDay } from "#app/_ui/day-outcome.ts";
import { utcDayKey, utcShort } from "#app/_ui/format-time.ts";
import type { DatacenterHealth, UnreachedCluster } from "#core/clusters/contract.ts";
import { type Condition, conditionOf, troubleOf } from "#core/clusters/names.ts";
import { minuteMs } from "#core/kernel/durations.ts";
import type { DatacenterSummary, SnapshotRow } from "#core/snapshots/contract.ts";

/** A datacenter with its live health and its snapshots, measured against its objective. */
export type DatacenterView = {
  key: string;
  name: string;
  health: DatacenterHealth;
  lastGood: SnapshotRow | null;
  lastAttempt: SnapshotRow | null;
  ageMs: number | null;
  objectiveMs: number;
  /** How far the age exceeds the objective. null if it doesn't or is unknown. */
  overdueMs: number | null;
  condition: Condition;
  days: StripDay[];
  sizes: DatacenterSummary["sizes"];
};

export function toViews(
  healths: readonly DatacenterHealth[],
  summaries: readonly DatacenterSummary[],
  now: number,
): DatacenterView[] {
  return healths.map((health) => {
    const own = summaries.find(
      (one) => one.clusterId === health.clusterId && one.datacenter === health.datacenter,
    );
    const lastGood = own?.lastGood ?? null;
    const condition = conditionOf(health, lastGood?.takenAt ?? null, now);
    const { ageMs, overdueMs } = condition;
    return {
      key: `${health.clusterId}/${health.datacenter}`,
      name: placeName(health),
      health,
      lastGood,
      lastAttempt: own?.lastAttempt ?? null,
      ageMs,
      objectiveMs: health.objectiveMinutes * minuteMs,
      overdueMs,
      condition,
      days: withToday((own?.days ?? []).map(toStripDay), overdueMs !== null, now),
      sizes: own?.sizes ?? [],
    };
  });
}

/**
 * An exceeded objective only affects today. Failures have priority over it, and it has priority over everything else.
 */
function withToday(days: StripDay[], overdue: boolean, now: number): StripDay[] {
  if (!overdue) return days;
  const today = utcDayKey(now);
  return days.map((day) =>
    day.date === today && day.outcome !== "failed" ? { ...day, outcome: "overdue" as const } : day,
  );
}

/** The most severe problem in one short sentence. */
export function verdictTitle(
  views: readonly DatacenterView[],
  unreached: readonly UnreachedCluster[],
): string {
  const down = views.filter(isDown);
  const troubled = [
    ...down.map(troubleWords),
    ...unreached.map((one) => `Snapkeep has never connected to ${one.clusterName}`),
  ];
  const [first] = troubled;
  const all = views.length + unreached.length;
  if (first !== undefined)
    return troubled.length === 1 ? first : `${troubled.length} of ${all} datacenters need attention`;
  const recent = views.filter((view) => isRecent(view)).length;
  const [only] = views;
  if (views.length === 1 && only !== undefined) {
    if (only.lastGood === null) return `Snapkeep has taken no good snapshot of ${only.name}`;
    return `${only.name} has ${recent === 1 ? "a" : "no"} recent good snapshot`;
  }
  if (recent === all) return `${all === 2 ? "Both" : `All ${all}`} datacenters have a recent good snapshot`;
  return recent === 0
    ? "No datacenter has a recent good snapshot"
    : `${recent} of ${all} datacenters ${recent === 1 ? "has" : "have"} a recent good snapshot`;
}

const isRecent = ({ lastGood, overdueMs }: DatacenterView): boolean =>
  lastGood !== null && overdueMs === null;

/** Whether a datacenter has no leader, doesn't respond, or has lost a large part of its records. */
export const isDown = ({ condition: { kind } }: DatacenterView): boolean =>
  kind === "no_leader" || kind === "unreachable" || kind === "removal";

export function troubleWords({ name, health }: DatacenterView): string {
  const trouble = troubleOf(health);
  if (trouble === null) return `${name} has lost ${health.removal?.lost ?? "many records"}`;
  return `${name} ${trouble === "no_leader" ? "has no leader" : "is unreachable"}`;
}

const namedMax = 3;

const nothing: ReadonlySet<string> = new Set();

/**
 * What can still be restored, and which datacenters exceed their objective.
 * @param unscheduled the keys of the datacenters without a schedule
 */
export function verdictDetail(views: readonly DatacenterView[], now: number, unscheduled = nothing): string {
  const bad = views.filter((view) => !isCalm(view));
  const fine = views.filter(isCalm);
  const sentences = bad.slice(0, namedMax).map((view) => badSentence(view, now));
  if (bad.length > namedMax) sentences.push(`${bad.length - namedMax} more need attention.`);
  if (fine.length > 0) sentences.push(fineSentence(fine, bad.length > 0, unscheduled));
  return sentences.join(" ");
}

const isCalm = ({ condition }: DatacenterView): boolean =>
  condition.kind === "recoverable" || condition.kind === "unknown";

function badSentence(view: DatacenterView, now: number): string {
  if (view.lastGood === null)
    return `${view.name} has no good snapshot to restore, unless one was uploaded or imported.`;
  const { removal } = view.health;
  if (removal !== null)
    return removal.lastFull === null
      ? `No snapshot of ${view.name} that has them is left.`
      : `The last snapshot of ${view.name} that has them is from ${utcShort(removal.lastFull.takenAt, now)} UTC.`;
  const point = `The latest good snapshot of ${view.name} is from ${utcShort(view.lastGood.takenAt, now)} UTC`;
  return view.overdueMs === null ? `${point}.` : `${point}, ${ageWords(view.overdueMs)} past its objective.`;
}

const leftMs = ({ objectiveMs, ageMs }: DatacenterView): number => objectiveMs - (ageMs ?? 0);
const byLeft = (a: DatacenterView, b: DatacenterView): number => leftMs(a) - leftMs(b);

function fineSentence(
  fine: readonly DatacenterView[],
  hasBad: boolean,
  unscheduled: ReadonlySet<string>,
): string {
  const [tightest] = [...fine].sort(byLeft);
  if (!hasBad && tightest !== undefined) {
    const [manual] = fine.filter(({ key }) => unscheduled.has(key)).sort(byLeft);
    if (manual !== undefined)
      return `${manual.name} has no schedule. Take its next snapshot within ${ageWords(leftMs(manual))}.`;
    const left = leftMs(tightest);
    return `The next snapshot is due within ${ageWords(left)}${fine.length === 1 ? "" : `, for ${tightest.name}`}.`;
  }
  if (fine.length > namedMax) return `The other ${fine.length} are OK.`;
  const names = fine.map((view) => view.name);
  return names.length === 1
    ? `${names[0]} is OK.`
    : `${names.slice(0, -1).join(", ")} and ${names.at(-1)} are OK.`;
}
