import { type Database, readSetting, writeBookkeeping } from "#core/engine/db/index.ts";
import type { ListedObject } from "#core/engine/storage/index.ts";
import { groupIntoSeries, toPartObjectName } from "./series.ts";
import type { WrittenSeries } from "./write-series.ts";

const toLastPartKey = (destinationId: string): string => `backup.last-part:${destinationId}`;

/** Remembers the last part that this database has written to a destination. */
export const noteLastPart = (
  db: Database,
  destinationId: string,
  { series, parts, isEncrypted }: Pick<WrittenSeries, "series" | "parts" | "isEncrypted">,
) =>
  writeBookkeeping(db, toLastPartKey(destinationId), toPartObjectName(series, parts.length - 1, isEncrypted));

/** Whether no backup there is newer than this database. It compares names, because the two clocks can differ. */
export async function isLastPartKnown(
  { prisma }: Database,
  destinationId: string,
  listed: readonly ListedObject[],
): Promise<boolean> {
  const last = groupIntoSeries(listed)[0]?.parts.at(-1)?.name ?? null;
  return last === (await readSetting(prisma, toLastPartKey(destinationId)));
}
