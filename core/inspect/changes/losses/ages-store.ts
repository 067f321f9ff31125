import { z } from "zod";
import type { Database } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import { storedJson } from "#core/kernel/stored-json.ts";
import type { Ages } from "../age-rule.ts";
import { nameHashes } from "./missing.ts";

/** `lastIndex`: of the first snapshot that had them again. A record with a later CreateIndex only shares the name. */
const restoredNames = z.object({ names: nameHashes, lastIndex: z.number() });
export type RestoredNames = z.infer<typeof restoredNames>;

const storedAges = storedJson("the ages of deleted records", z.record(z.string(), z.number()));
const storedRestored = storedJson("the names of restored records", restoredNames);

/** A month of snapshots every ten minutes. */
const historyMax = 5_000;

const after = ({ clusterId, datacenter }: Datacenter, since: Date) => ({
  clusterId,
  datacenter,
  takenAt: { gt: since },
});

/** Stores what the rule of ages learns from each snapshot. */
export function createAgesStore({ prisma }: Database) {
  async function since(dc: Datacenter, time: Date) {
    const rows = await prisma.snapshotAges.findMany({
      where: { ...after(dc, time), agesJson: { not: "{}" } },
      orderBy: { takenAt: "desc" },
      take: historyMax,
      select: { id: true, agesJson: true },
    });
    return rows.map(({ id, agesJson }) => ({ id, ages: storedAges.readOr(agesJson, {}) }));
  }

  return {
    since,
    /** The time of the first snapshot with ages. Earlier versions stored none. */
    async firstAt(dc: Datacenter): Promise<Date | null> {
      const first = await prisma.snapshotAges.findFirst({
        where: after(dc, new Date(0)),
        orderBy: { takenAt: "asc" },
        select: { takenAt: true },
      });
      return first?.takenAt ?? null;
    },
    async restoredSince(dc: Datacenter, time: Date): Promise<RestoredNames[]> {
      const rows = await prisma.snapshotAges.findMany({
        where: { ...after(dc, time), restoredJson: { not: null } },
      });
      return rows.flatMap(({ restoredJson }) => storedRestored.readOr(restoredJson, null) ?? []);
    },
    async put(
      snapshot: Datacenter & { id: string; takenAt: Date },
      ages: Ages,
      restored: RestoredNames | null,
    ): Promise<void> {
      const restoredJson =
        restored && JSON.stringify({ ...restored, names: restored.names.toString("base64") });
      const row = { ...snapshot, agesJson: JSON.stringify(ages), restoredJson };
      await prisma.snapshotAges.upsert({
        where: { id: row.id },
        create: row,
        update: row,
        select: { id: true },
      });
    },
    /** Changes the ages of the snapshots after a time. */
    async revise(dc: Datacenter, time: Date, change: (ages: Ages) => Ages): Promise<void> {
      for (const { id, ages } of await since(dc, time)) {
        const agesJson = JSON.stringify(change(ages));
        if (agesJson !== JSON.stringify(ages))
          await prisma.snapshotAges.updateMany({ where: { id }, data: { agesJson } });
      }
    },
  };
}
