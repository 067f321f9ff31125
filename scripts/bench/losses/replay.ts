// Gives the product's rule what hourly snapshots of a made-up cluster would show. It decides nothing itself.
import { isNoticeOrSmaller } from "#core/inspect/changes/losses/loss.ts";
import {
  type Lesson,
  lessonKeptMs,
  listFolderOrKindGroups,
  youngRecordMs,
} from "#core/inspect/changes/rule/ages.ts";
import { judgeDeletion } from "#core/inspect/changes/rule/judge.ts";
import { memoize } from "#core/kernel/collections/once-per-key.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { type MadeDeleted, madeDeletion, noFalls } from "#testing/fixtures/made-deletion.ts";
import type { Accident } from "./accidents.ts";
import { type Cluster, day, getRaftIndex, isPresent, lastHour, type MadeRecord } from "./cluster.ts";

export type Replay = Awaited<ReturnType<typeof replay>>;

const formatFullName = ({ kind, name }: MadeRecord): string => `${kind} ${name}`;
const subtractWeek = (hour: number): number => Math.max(0, hour - youngRecordMs / hourMs);
const computeAge = (hour: number, createdAt: number): number =>
  getRaftIndex(hour - 1) - getRaftIndex(createdAt) + 1;

export async function replay({ records }: Cluster) {
  const namesakes = Map.groupBy(records, formatFullName);
  const created = Map.groupBy(records, ({ createdAt }) => createdAt);
  const deleted = Map.groupBy(records, ({ deletedAt }) => deletedAt);
  const byLevel = [-2, -3].map((level) =>
    Map.groupBy(records, (record) => listFolderOrKindGroups(record).at(level)),
  );
  const lessons: (Lesson & { atMs: number })[] = [];

  const hasName = (record: MadeRecord, hour: number): boolean =>
    namesakes.get(formatFullName(record))?.some((namesake) => isPresent(namesake, hour)) ?? false;

  function toDeleted(record: MadeRecord, hour: number): MadeDeleted {
    const { kind, name, createdAt, valueBytes = 0, isRewrittenNightly } = record;
    const age = computeAge(hour, isRewrittenNightly ? hour - (hour % day) : createdAt);
    return { kind, name, valueBytes, age, isYoung: !hasName(record, subtractWeek(hour)), wasRestored: false };
  }

  /** A folder can have thousands of deleted records, so the search begins where it last ended. */
  const survivorAt = new Map<string, number>();
  function survives(folder: string, isLeft: (record: MadeRecord) => boolean): boolean {
    const inside = byLevel.find((folders) => folders.has(folder))?.get(folder) ?? [];
    const start = survivorAt.get(folder) ?? 0;
    for (let step = 0; step < inside.length; step += 1) {
      const at = (start + step) % inside.length;
      const record = inside[at];
      if (record === undefined || !isLeft(record)) continue;
      survivorAt.set(folder, at);
      return true;
    }
    return false;
  }

  /** Beside an accident, the ordinary deletions count as another loss, so that only the accident can be sent. */
  async function judge(hour: number, victims: ReadonlyMap<MadeRecord, MadeDeleted> = new Map()) {
    const atMs = hour * hourMs;
    const ordinary = (deleted.get(hour) ?? [])
      .filter((record) => !hasName(record, hour))
      .map((record) => ({ ...toDeleted(record, hour), isClaimed: victims.size > 0 }));
    const isLeft = (record: MadeRecord) => isPresent(record, hour) && !victims.has(record);
    const deletion = madeDeletion([...ordinary, ...victims.values()], {
      atMs,
      lessons: lessons.filter((lesson) => lesson.atMs < atMs && lesson.atMs > atMs - lessonKeptMs),
      added: [created.get(hour)?.filter((record) => !hasName(record, hour - 1)) ?? []],
      survives: memoize((folder) => survives(folder, isLeft)),
    });
    const { loss, lesson } = await judgeDeletion(deletion, noFalls);
    return { isSent: loss !== null && !isNoticeOrSmaller(loss.currentLevel), lesson: { ...lesson, atMs } };
  }

  const alertHours: number[] = [];
  for (let hour = 1; hour < lastHour; hour += 1) {
    if (!deleted.has(hour) && !created.has(hour)) continue;
    const { isSent, lesson } = await judge(hour);
    lessons.push(lesson);
    if (isSent) alertHours.push(hour);
  }

  return {
    alertHours,
    async sends({ deletes, ageDays, restoredDaysAgo }: Accident, application: string, hour: number) {
      const days = ageDays ?? restoredDaysAgo;
      const newer = days !== undefined && {
        age: computeAge(hour, hour - days * day),
        isYoung: hour - days * day > subtractWeek(hour),
        wasRestored: restoredDaysAgo !== undefined,
      };
      const hit = records.filter(
        (record) => isPresent(record, hour - 1) && isPresent(record, hour) && deletes(record, application),
      );
      const victims = new Map(hit.map((record) => [record, { ...toDeleted(record, hour), ...newer }]));
      return (await judge(hour, victims)).isSent;
    },
  };
}
