import { type Database, readSetting, writeSetting } from "#core/engine/db/index.ts";
import type { Listed } from "#core/engine/storage/index.ts";
import { partName, seriesIn } from "./series.ts";
import type { Written } from "./write-series.ts";

const keyOf = (destinationId: string): string => `backup.last-part:${destinationId}`;

/** Remembers the last part that this database has written to a destination. */
export const noteLastPart = (
  { prisma }: Database,
  destinationId: string,
  { series, parts, isEncrypted }: Written,
) => writeSetting(prisma, keyOf(destinationId), partName(series, parts.length - 1, isEncrypted));

/** Whether no backup there is newer than this database. It compares names, because the two clocks can differ. */
export async function knowsLastPart(
  { prisma }: Database,
  destinationId: string,
  listed: readonly Listed[],
): Promise<boolean> {
  const last = seriesIn(listed)[0]?.parts.at(-1)?.name ?? null;
  return last === (await readSetting(prisma, keyOf(destinationId)));
}
