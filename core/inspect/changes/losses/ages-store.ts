import { z } from "zod";
import type { Database } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { type Lesson, lessonParts, restoredMark } from "../rule/ages.ts";
import { groupLevels } from "../rule/groups.ts";
import { storedNameHashes } from "./missing.ts";

/** `lastIndex`: of the first snapshot that had them again. A record with a later CreateIndex only shares the name. */
const restoredNames = z.object({ names: storedNameHashes, lastIndex: z.number() });
type RestoredNames = z.infer<typeof restoredNames>;

const byGroup = z.record(z.string(), z.number());
/** `levels`: how deep its groups go. Up to 2.0, that was two levels, and wasn't stored. */
const lesson = z.object({
  ages: byGroup.optional(),
  cleanupAges: byGroup.optional(),
  sizes: byGroup.optional(),
  gained: byGroup.optional(),
  lost: byGroup.optional(),
  levels: z.number().optional(),
});
type StoredLesson = z.infer<typeof lesson>;
export const storedLesson = defineStoredJson("the ages of deleted records", lesson);
export const storedRestored = defineStoredJson("the names of restored records", restoredNames);

/** A month of snapshots every ten minutes. */
const historyMax = 5_000;

const restoredEnd = new RegExp(`${restoredMark}$`);

const buildTakenAfterFilter = ({ clusterId, datacenter }: Datacenter, since: Date) => ({
  clusterId,
  datacenter,
  takenAt: { gt: since },
});

/** Leaves out empty parts, so that a snapshot which teaches nothing is never read again. */
function toRecordAgesJson(lesson: StoredLesson, isForgotten = (_group: string) => false): string {
  const parts = lessonParts
    .map((part) => {
      const groups = Object.entries(lesson[part] ?? {}).filter(
        ([name]) => !isForgotten(name.replace(restoredEnd, "")),
      );
      return groups.length === 0 ? null : [part, Object.fromEntries(groups)];
    })
    .filter((entry) => entry !== null);
  return JSON.stringify(parts.length === 0 ? {} : { ...Object.fromEntries(parts), levels: lesson.levels });
}

/** Stores what the rule of ages learns from each snapshot. */
export function createAgesStore({ prisma }: Database) {
  async function listRecordAgesSince(dc: Datacenter, time: Date) {
    const rows = await prisma.snapshotAges.findMany({
      where: { ...buildTakenAfterFilter(dc, time), agesJson: { not: "{}" } },
      orderBy: { takenAt: "desc" },
      take: historyMax,
      select: { id: true, takenAt: true, agesJson: true },
    });
    return rows.map(({ id, takenAt, agesJson }) => ({
      id,
      atMs: takenAt.getTime(),
      ...storedLesson.readOr(agesJson, {}),
    }));
  }

  return {
    listRecordAgesSince,
    async listRestoredNamesSince(dc: Datacenter, time: Date): Promise<RestoredNames[]> {
      const rows = await prisma.snapshotAges.findMany({
        where: { ...buildTakenAfterFilter(dc, time), restoredJson: { not: null } },
      });
      return rows
        .map(({ restoredJson }) => storedRestored.readOr(restoredJson, null))
        .filter((restored) => restored !== null);
    },
    async saveRecordAges(
      { clusterId, datacenter }: Datacenter,
      { id, takenAt }: { id: string; takenAt: Date },
      lesson: Lesson,
    ) {
      const row = {
        id,
        clusterId,
        datacenter,
        takenAt,
        agesJson: toRecordAgesJson({ ...lesson, levels: groupLevels }),
      };
      await prisma.snapshotAges.upsert({ where: { id }, create: row, update: row, select: { id: true } });
    },
    async saveRestoredNames(id: string, { names, lastIndex }: RestoredNames): Promise<void> {
      const restoredJson = JSON.stringify({ names: names.toString("base64"), lastIndex });
      await prisma.snapshotAges.updateMany({ where: { id }, data: { restoredJson } });
    },
    /** Forgets what the snapshots after a time have taught about some groups. */
    async deleteAgesOfGroupsSince(
      dc: Datacenter,
      time: Date,
      isForgotten: (group: string) => boolean,
    ): Promise<void> {
      for (const pastLesson of await listRecordAgesSince(dc, time)) {
        const agesJson = toRecordAgesJson(pastLesson, isForgotten);
        if (agesJson !== toRecordAgesJson(pastLesson))
          await prisma.snapshotAges.updateMany({ where: { id: pastLesson.id }, data: { agesJson } });
      }
    },
  };
}
