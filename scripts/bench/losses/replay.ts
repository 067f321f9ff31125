// Gives the product's rule what hourly snapshots of a made-up cluster would show. It decides nothing itself.
import {
  type Ages,
  type Deleted,
  groupsOf,
  isWorthSending,
  judgeByAge,
  learnedMs,
  youngMs,
} from "#core/inspect/changes/age-rule.ts";
import { remembered } from "#core/inspect/changes/remembered.ts";
import { hourMs } from "#core/kernel/durations.ts";
import { groupBy } from "#core/kernel/group-by.ts";
import type { Accident } from "./accidents.ts";
import { type Cluster, day, existsAt, lastHour, type MadeRecord, raftIndexAt } from "./cluster.ts";

export type Replay = Awaited<ReturnType<typeof replay>>;

const fullName = ({ kind, name }: MadeRecord): string => `${kind} ${name}`;
const weekBefore = (hour: number): number => Math.max(0, hour - youngMs / hourMs);
const ageAt = (hour: number, createdAt: number): number => raftIndexAt(hour - 1) - raftIndexAt(createdAt) + 1;

function isSent(records: readonly Deleted[], isExcused: (record: Deleted) => boolean): boolean {
  const unexcused = records.filter((record) => !isExcused(record));
  const keys = unexcused.filter(({ kind }) => kind === "kv").length;
  return isWorthSending(keys, unexcused.length - keys);
}

export async function replay({ records }: Cluster) {
  const namesakes = groupBy(records, fullName);
  const created = groupBy(records, ({ createdAt }) => createdAt);
  const deleted = groupBy(records, ({ deletedAt }) => deletedAt);
  const byLevel = [1, 0].map((level) => groupBy(records, (record) => groupsOf(record)[level]));
  const history: Ages[] = [{}];

  const hasName = (record: MadeRecord, hour: number): boolean =>
    namesakes.get(fullName(record))?.some((one) => existsAt(one, hour)) ?? false;

  function toDeleted(record: MadeRecord, hour: number): Deleted {
    const { kind, name, createdAt, isRewrittenNightly } = record;
    const age = ageAt(hour, isRewrittenNightly ? hour - (hour % day) : createdAt);
    return { kind, name, age, isYoung: !hasName(record, weekBefore(hour)), wasRestored: false };
  }

  async function judge(hour: number, victims: ReadonlyMap<MadeRecord, Deleted> = new Map()) {
    const ordinary = (deleted.get(hour) ?? [])
      .filter((one) => !hasName(one, hour))
      .map((one) => toDeleted(one, hour));
    const isLeft = (record: MadeRecord) => existsAt(record, hour) && !victims.has(record);
    const judged = await judgeByAge([ordinary, [...victims.values()]], {
      history: history.slice(Math.max(0, hour - learnedMs / hourMs), hour),
      survives: remembered((folder) => byLevel.some((folders) => folders.get(folder)?.some(isLeft))),
      addedTo: (folder) => created.get(hour)?.filter(({ name }) => name.startsWith(folder)).length ?? 0,
    });
    return { ...judged, ordinary };
  }

  const alertHours: number[] = [];
  for (let hour = 1; hour < lastHour; hour += 1) {
    const judged = deleted.has(hour) ? await judge(hour) : null;
    history.push(judged?.ages ?? {});
    if (judged !== null && isSent(judged.ordinary, judged.isExcused)) alertHours.push(hour);
  }

  return {
    alertHours,
    async sends({ deletes, ageDays, restoredDaysAgo }: Accident, application: string, hour: number) {
      const days = ageDays ?? restoredDaysAgo;
      const newer = days !== undefined && {
        age: ageAt(hour, hour - days * day),
        isYoung: hour - days * day > weekBefore(hour),
        wasRestored: restoredDaysAgo !== undefined,
      };
      const hit = records.filter(
        (one) => existsAt(one, hour - 1) && existsAt(one, hour) && deletes(one, application),
      );
      const victims = new Map(hit.map((one) => [one, { ...toDeleted(one, hour), ...newer }]));
      return isSent([...victims.values()], (await judge(hour, victims)).isExcused);
    },
  };
}
