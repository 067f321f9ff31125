import type { Logger } from "#core/kernel/logger.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { Clock, SeenClock } from "#core/kernel/time/clock.ts";
import { writeBookkeeping } from "./change-mark.ts";
import type { Database } from "./database.ts";
import { readSetting } from "./settings.ts";

const key = "time.seen";
const saveEveryMs = 60_000;

/**
 * The time during which Snapkeep was running, across restarts. It starts at the clock's time of the first start, so it
 * looks like a time, but only differences are meaningful. A crash can lose up to a minute, so ages are never too high.
 */
export async function createObservedTimeClock({
  db,
  clock,
  log,
}: {
  db: Database;
  clock: Clock;
  log: Logger;
}) {
  const stored = Number((await readSetting(db.prisma, key)) ?? Number.NaN);
  const beganMs = Number.isFinite(stored)
    ? Math.max(stored, await readLastArrivalMs(db), await readLastUnsavedArrivalMs(db, stored))
    : clock.nowMs();
  const startedMs = clock.monotonicMs();
  const nowMs = (): number => Math.floor(beganMs + clock.monotonicMs() - startedMs);
  const save = (): Promise<void> => writeBookkeeping(db, key, String(nowMs()));
  const failure = "the time that has passed could not be saved";
  const rounds = createRounds(save, {
    name: "running time",
    firstAfterMs: 0,
    everyMs: saveEveryMs,
    log,
    failure,
  });
  const seenClock: SeenClock = {
    nowMs: () => clock.nowMs(),
    monotonicMs: () => clock.monotonicMs(),
    seenMs: nowMs,
  };
  return {
    nowMs,
    /** The same clock, which knows this time, too. */
    clock: seenClock,
    start: rounds.start,
    async stop(): Promise<void> {
      await rounds.stop();
      await save().catch((error: unknown) => log.warn({ err: error }, failure));
    },
  };
}

/**
 * After a crash or a restore, the saved time can be before the last snapshot's, and the next one would look older. Rows
 * from before this time was recorded have that of the wall clock instead, which may have been wrong.
 */
async function readLastArrivalMs({ prisma }: Database): Promise<number> {
  const [row] = await prisma.$queryRaw<{ at: string | Date | null }[]>`
    SELECT "seenAt" AS "at" FROM "Snapshot" WHERE "seenAt" <> "startedAt" ORDER BY "seenAt" DESC LIMIT 1`;
  return row?.at ? new Date(row.at).getTime() : 0;
}

/** Until the first restart, this time equals the wall clock's, so new rows look like old ones. Those just after a save count. */
async function readLastUnsavedArrivalMs({ prisma }: Database, savedMs: number): Promise<number> {
  const row = await prisma.snapshot.findFirst({
    where: { seenAt: { lte: new Date(savedMs + 2 * saveEveryMs) } },
    orderBy: { seenAt: "desc" },
    select: { seenAt: true },
  });
  return row?.seenAt?.getTime() ?? 0;
}
