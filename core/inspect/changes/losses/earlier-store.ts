import { z } from "zod";
import { type Database, readSetting, writeSetting } from "#core/engine/db/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";

const settingKey = "losses.earlierSnapshots";
export const storedEarlierSnapshots = defineStoredJson(
  "the earlier snapshots of losses",
  z.record(z.string(), z.array(z.string())),
);

/** Remembers which earlier snapshots each loss has offered. An ended loss has no records to find them again. */
export function createEarlierOfferStore({ prisma }: Database) {
  /** The IDs of the snapshots, by the ID of the loss. */
  const read = async (): Promise<Record<string, string[]>> =>
    storedEarlierSnapshots.readOr(await readSetting(prisma, settingKey), {});
  return {
    read,
    /** Also drops the losses that are forgotten. */
    async add(lossId: string, snapshotId: string): Promise<void> {
      const offers = await read();
      if (offers[lossId]?.includes(snapshotId)) return;
      offers[lossId] = [...(offers[lossId] ?? []), snapshotId];
      const losses = await prisma.loss.findMany({
        where: { id: { in: Object.keys(offers) } },
        select: { id: true },
      });
      await writeSetting(
        prisma,
        settingKey,
        JSON.stringify(Object.fromEntries(losses.map(({ id }) => [id, offers[id]]))),
      );
    },
  };
}
