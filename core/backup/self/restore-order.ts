import type { Driver } from "#core/engine/storage/index.ts";
import { readPartDescription } from "./read-part.ts";
import { type BackupSeries, findLastRestorablePart } from "./series.ts";

/**
 * The series for a restore, newest first. Both kinds of time can be wrong: a name has that of the Snapkeep host's clock,
 * and a copied file that of the copying. Where they disagree about an installation's order, its series are replaced by
 * ones with the time of their contents. They only swap positions with each other.
 * @param byFileTime from `groupIntoSeries`
 */
export async function sortSeriesForRestore(
  byFileTime: readonly BackupSeries[],
  driver: Driver,
): Promise<BackupSeries[]> {
  let ordered = [...byFileTime];
  const installations = new Set(
    byFileTime.map(({ owner }) => owner?.installation).filter((installation) => installation !== undefined),
  );
  for (const installation of installations.size === 0 ? [null] : installations) {
    // A series of an earlier version can be of any installation.
    const isOwn = ({ owner, changedAt }: BackupSeries): boolean =>
      changedAt !== null && (owner === null || owner.installation === installation);
    if (isInOrderOfNames(byFileTime.filter(isOwn))) continue;
    const redated: BackupSeries[] = [];
    for (const series of ordered.filter(isOwn)) redated.push(await redateFromContents(series, driver));
    redated.sort((a, b) => Number(b.changedAt) - Number(a.changedAt));
    ordered = ordered.map((series) => (isOwn(series) ? (redated.shift() ?? series) : series));
  }
  return ordered;
}

const isInOrderOfNames = (newestFirst: readonly BackupSeries[]): boolean =>
  newestFirst.every(({ begunAt }, at) => begunAt <= (newestFirst[at - 1]?.begunAt ?? begunAt));

/**
 * The last part counts, because a clock that was behind at the start is usually set soon. A file can't be older than its
 * contents, which corrects a clock that was ahead, and keeps a forged time from moving a series forward.
 */
async function redateFromContents(series: BackupSeries, driver: Driver): Promise<BackupSeries> {
  const part = findLastRestorablePart(series);
  if (part === undefined) return series;
  const about = await readPartDescription(driver, part).catch(() => null);
  const insideMs = Date.parse(about?.at ?? "") || Infinity;
  return { ...series, changedAt: new Date(Math.min(insideMs, part.changedAt.getTime())) };
}
