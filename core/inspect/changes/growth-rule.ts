import { dayMs } from "#core/kernel/time/durations.ts";

/** The size of an archive, and the time of its snapshot. */
export type TimedArchiveSize = { atMs: number; bytes: number };
/** An archive that is much larger than earlier ones. `sinceMs`: when steady growth began; null: it jumped. */
export type SizeChange = { bytes: number; earlierBytes: number; sinceMs: number | null };

/** Smaller increases are ignored, because new clusters grow quickly. */
const growthBytesMin = 1e6;
const sizesNeeded = 4;
const spansMs = [7 * dayMs, 30 * dayMs];

/** Whether an archive is larger than its ordinary variation explains. */
const hasGrownNoticeably = (from: TimedArchiveSize, to: TimedArchiveSize): boolean =>
  to.bytes >= Math.max(from.bytes * 1.2, from.bytes + growthBytesMin / 10);

/**
 * Finds an archive that is three times as large as the ones just before it.
 * @param sizes newest first
 */
export function detectSizeJump([bytes, ...before]: readonly number[]): SizeChange | null {
  if (bytes === undefined || before.length < sizesNeeded) return null;
  const earlierBytes = before.toSorted((a, b) => a - b)[Math.floor(before.length / 2)] ?? bytes;
  const isJump = bytes > earlierBytes * 3 && bytes - earlierBytes >= growthBytesMin;
  return isJump ? { bytes, earlierBytes, sinceMs: null } : null;
}

/**
 * Finds an archive that has doubled within a week or a month. It must have grown in both halves of that time, so that
 * a single import doesn't count, and so that the alert ends after the growth does.
 * @param findArchiveSize finds the latest archive up to a time, or the first one if all are later
 */
export async function detectSteadyGrowth(
  now: TimedArchiveSize,
  findArchiveSize: (atMs: number) => Promise<TimedArchiveSize | null>,
): Promise<SizeChange | null> {
  for (const spanMs of spansMs) {
    const start = await findArchiveSize(now.atMs - spanMs);
    if (start === null || now.bytes < Math.max(start.bytes * 2, start.bytes + growthBytesMin)) continue;
    const middle = (await findArchiveSize((start.atMs + now.atMs) / 2)) ?? start;
    if (hasGrownNoticeably(start, middle) && hasGrownNoticeably(middle, now))
      return { bytes: now.bytes, earlierBytes: start.bytes, sinceMs: start.atMs };
  }
  return null;
}
