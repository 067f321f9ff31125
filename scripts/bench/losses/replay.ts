// Gives the product's rule what hourly snapshots of a made-up cluster would show. It decides nothing itself.
import { isNoticeOrSmaller } from "#core/inspect/changes/losses/loss.ts";
import {
  type AddedRecord,
  type AgeFacts,
  lessonKeptMs,
  youngRecordMs,
} from "#core/inspect/changes/rule/ages.ts";
import { findInnermostFolder, groupLevels } from "#core/inspect/changes/rule/groups.ts";
import { judgeDeletion } from "#core/inspect/changes/rule/judge.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { type MadeDeleted, madeDeletion, noFalls } from "#testing/fixtures/made-deletion.ts";
import type { Accident } from "./accidents.ts";
import {
  type Cluster,
  createPresenceCounter,
  day,
  getRaftIndex,
  isPresent,
  lastHour,
  type MadeRecord,
} from "./cluster.ts";

export type Replay = Awaited<ReturnType<typeof replay>>;

const formatFullName = ({ kind, name }: MadeRecord): string => `${kind} ${name}`;
const subtractWeek = (hour: number): number => Math.max(0, hour - youngRecordMs / hourMs);
const computeAge = (hour: number, createdAt: number): number =>
  getRaftIndex(hour - 1) - getRaftIndex(createdAt) + 1;

const listFolders = (name: string): string[] =>
  [...name.matchAll(/\//g)].map((slash) => name.slice(0, slash.index + 1));

/** @param root the folder in which all keys are */
export async function replay({ records }: Cluster, root: string) {
  const toName = ({ kind, name }: MadeRecord): string => (kind === "kv" ? root + name : name);
  const namesakes = Map.groupBy(records, formatFullName);
  const created = Map.groupBy(records, ({ createdAt }) => createdAt);
  const deleted = Map.groupBy(records, ({ deletedAt }) => deletedAt);
  const lessons: AgeFacts["lessons"][number][] = [];

  const groupByFolder = (members: Iterable<MadeRecord>): Map<string, MadeRecord[]> => {
    const keysByFolder = new Map<string, MadeRecord[]>();
    for (const record of members)
      for (const folder of record.kind === "kv" ? listFolders(toName(record)) : [])
        keysByFolder.getOrInsert(folder, []).push(record);
    return keysByFolder;
  };
  const keyCounters = new Map(
    groupByFolder(records)
      .entries()
      .map(([folder, keys]) => [folder, createPresenceCounter(keys)]),
  );
  const countKeys = (folder: string, hour: number): number => keyCounters.get(folder)?.(hour) ?? 0;

  const hasName = (record: MadeRecord, hour: number): boolean =>
    namesakes.get(formatFullName(record))?.some((namesake) => isPresent(namesake, hour)) ?? false;

  function toDeleted(record: MadeRecord, hour: number): MadeDeleted {
    const { kind, createdAt, valueBytes = 0, isRewrittenNightly } = record;
    const age = computeAge(hour, isRewrittenNightly ? hour - (hour % day) : createdAt);
    return {
      kind,
      name: toName(record),
      valueBytes,
      age,
      isYoung: !hasName(record, subtractWeek(hour)),
      wasRestored: false,
    };
  }

  function toAdded(record: MadeRecord, hour: number): AddedRecord {
    const name = toName(record);
    const existingFolder = findInnermostFolder(name, (folder) => countKeys(folder, hour - 1) > 0);
    const oldFolder = findInnermostFolder(
      existingFolder,
      (folder) => countKeys(folder, subtractWeek(hour)) > 0,
    );
    return { kind: record.kind, name, existingFolder, oldFolder };
  }

  /** Beside an accident, the ordinary deletions count as another loss, so that only the accident can be sent. */
  async function judge(hour: number, victims: ReadonlyMap<MadeRecord, MadeDeleted> = new Map()) {
    const atMs = hour * hourMs;
    const ordinary = (deleted.get(hour) ?? [])
      .filter((record) => !hasName(record, hour))
      .map((record) => ({ ...toDeleted(record, hour), isClaimed: victims.size > 0 }));
    const added = (created.get(hour) ?? []).filter((record) => !hasName(record, hour - 1));
    const victimsByFolder = groupByFolder(victims.keys());
    const deletion = madeDeletion([...ordinary, ...victims.values()], {
      atMs,
      lessons: lessons.filter((lesson) => lesson.atMs < atMs && lesson.atMs > atMs - lessonKeptMs),
      added: [added.map((record) => toAdded(record, hour))],
      survives: (folder) => countKeys(folder, hour) > (victimsByFolder.get(folder)?.length ?? 0),
      vaultPaths: [`${root}vault/`],
    });
    const { loss, lesson } = await judgeDeletion(deletion, noFalls);
    return {
      isSent: loss !== null && !isNoticeOrSmaller(loss.currentLevel),
      lesson: { ...lesson, atMs, levels: groupLevels },
    };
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
