import { placeName } from "#app/_client/place-name.ts";
import type { AnswerTone } from "#app/_ui/answer-panel.tsx";
import { utcShort } from "#app/_ui/format-time.ts";
import type { AlarmView } from "#core/notifications/contract.ts";
import type { ScheduledPlace, ScheduleList } from "#core/schedules/contract.ts";
import type { RunState } from "#core/schedules/names.ts";

export type Answer = {
  tone: AnswerTone;
  title: string;
  detail: string;
  /** Whose action helps. */
  alarm: AlarmView | null;
  /** The datacenter named in the title, if it has no schedule. */
  without: ScheduledPlace | null;
};

const namesMax = 3;

/** Says whether all datacenters are backed up, based on the worst known problem. */
export function answerOf(
  { places, schedules }: ScheduleList,
  alarms: readonly AlarmView[],
  now: number,
): Answer {
  const open = alarms.filter(({ endedAt, severity }) => endedAt === null && severity !== "notice");
  const about = (place: ScheduledPlace): AlarmView | null =>
    open.find((one) => one.clusterId === place.clusterId && one.datacenter === place.datacenter) ?? null;
  const nothing = { alarm: null, without: null };
  const is = (...states: RunState[]) =>
    places.filter(({ lastRun }) => states.some((state) => state === lastRun?.state));

  const failed = is("failed", "retrying");
  const [first] = failed;
  if (first !== undefined) {
    const why = first.lastRun?.text ?? "";
    const title =
      failed.length === 1
        ? `The last run of ${placeName(first)} failed`
        : `The last runs of ${failed.length} datacenters failed`;
    const at = utcShort(first.lastRun?.dueAt, now);
    const detail = [
      `${why === "" ? "It failed" : withoutStop(why)} at ${at}.`,
      onTime(places),
      next(places, now),
    ];
    return { ...nothing, tone: "bad", title, detail: joined(detail), alarm: about(first) };
  }
  const [worst] = open.filter(({ severity, clusterId }) => severity === "critical" || clusterId !== null);
  if (worst !== undefined) {
    const tone = worst.severity === "critical" ? "bad" : "warn";
    return {
      ...nothing,
      tone,
      title: withoutStop(worst.title),
      detail: joined([worst.detail, next(places, now)]),
      alarm: worst,
    };
  }
  const [unplanned, ...others] = places.filter(({ scheduleId }) => scheduleId === null);
  if (unplanned !== undefined) {
    const title =
      others.length === 0
        ? `${placeName(unplanned)} has no schedule`
        : `${others.length + 1} datacenters have no schedule`;
    const detail = joined(["Snapshots are only taken manually there.", next(places, now)]);
    return { ...nothing, tone: "warn", title, detail, without: unplanned };
  }
  const off = places.filter((place) => schedules.some((one) => one.id === place.scheduleId && !one.enabled));
  if (off.length > 0) {
    const title = `Snapshots of ${names(off)} are paused`;
    const detail = joined(["The schedule is disabled.", next(places, now)]);
    return { ...nothing, tone: "warn", title, detail };
  }
  const poor = is("stale", "missed", "skipped");
  if (poor.length > 0) {
    const title = `The last run of ${names(poor)} left no good snapshot`;
    return { ...nothing, tone: "warn", title, detail: joined([onTime(places), next(places, now)]) };
  }
  const waiting = places.filter(({ lastRun }) => lastRun === null);
  if (places.length === 0 || waiting.length > 0) {
    const title =
      places.length === 0
        ? "No datacenters yet"
        : `${names(waiting)} ${waiting.length === 1 ? "waits" : "wait"} for the first run`;
    return { ...nothing, tone: "idle", title, detail: next(places, now) };
  }
  const title =
    places.length === 1
      ? `${names(places)} is backed up on schedule`
      : `${places.length === 2 ? "Both" : `All ${places.length}`} datacenters are backed up on schedule`;
  return { ...nothing, tone: "good", title, detail: next(places, now) };
}

const withoutStop = (text: string): string => text.replace(/\.$/, "");
const joined = (sentences: readonly string[]): string => sentences.filter((one) => one !== "").join(" ");

/** `dc1, dc2 and 4 more` */
function names(places: readonly ScheduledPlace[]): string {
  const all = places.map(placeName);
  if (all.length > namesMax) return `${all.slice(0, namesMax).join(", ")} and ${all.length - namesMax} more`;
  return all.length < 2 ? all.join("") : `${all.slice(0, -1).join(", ")} and ${all.at(-1)}`;
}

function onTime(places: readonly ScheduledPlace[]): string {
  const fine = places.filter(({ lastRun }) => lastRun?.state === "verified");
  return fine.length === 0 ? "" : `${names(fine)} ran on time.`;
}

/** `Next: eu-west at 03:22, dc1 at 03:32.` */
function next(places: readonly ScheduledPlace[], now: number): string {
  const coming = places
    .filter(({ nextAt }) => nextAt !== null)
    .sort((a, b) => Date.parse(a.nextAt ?? "") - Date.parse(b.nextAt ?? ""));
  if (coming.length === 0) return "";
  const words = coming.slice(0, 2).map((place) => `${placeName(place)} at ${utcShort(place.nextAt, now)}`);
  return `Next: ${words.join(", ")}.`;
}
