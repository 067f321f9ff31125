import path from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { createLogger } from "#core/kernel/logger.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { type Database, openDatabase } from "./database.ts";
import { createObservedTimeClock } from "./seen-time.ts";

const begin = Date.parse("2027-03-01T12:00:00Z");
const log = createLogger("error");

let folder: string;
let db: Database;
let wallMs: number;
let passedMs: number;
const clock = { nowMs: () => wallMs, monotonicMs: () => passedMs };
const start = async () => {
  const time = await createObservedTimeClock({ db, clock, log });
  time.start();
  return time;
};

beforeEach(async () => {
  folder = makeTempFolder("snapkeep-seen-");
  db = await openDatabase({ file: path.join(folder, "snapkeep.db"), migrationsFolder });
  [wallMs, passedMs] = [begin, 5_000];
});
afterEach(async () => {
  await db.close();
  removeTempFolder(folder);
});

it("begins at the wall clock's time and then grows only with the time that passes", async () => {
  const time = await start();
  expect(time.nowMs()).toBe(begin);
  wallMs += 1_000 * hourMs;
  expect(time.nowMs()).toBe(begin);
  passedMs += hourMs;
  wallMs -= 5_000 * hourMs;
  expect(time.nowMs()).toBe(begin + hourMs);
  await time.stop();
});

it("continues after a restart, regardless of the clocks", async () => {
  const first = await start();
  passedMs += hourMs;
  await first.stop();
  [wallMs, passedMs] = [begin + 900 * hourMs, 17];
  const second = await start();
  expect(second.nowMs()).toBe(begin + hourMs);
  passedMs += hourMs;
  expect(second.nowMs()).toBe(begin + 2 * hourMs);
  await second.stop();
});

it.each([
  ["a later run", begin],
  ["the first run", begin + 50_000],
])("doesn't go back behind the last snapshot of %s, but ignores old versions' times", async (_, lastMs) => {
  await (await start()).stop();
  const row = (id: string, seenMs: number, startedMs: number) =>
    ({
      ...({ id, state: "verified", source: "manual", mode: "consistent" } as const),
      clusterName: "prod",
      byName: "ada",
      correlationId: id,
      takenAt: new Date(startedMs),
      startedAt: new Date(startedMs),
      seenAt: new Date(seenMs),
    }) as const;
  const wrong = begin + 900 * hourMs;
  await db.prisma.snapshot.createMany({
    data: [row("last", begin + 50_000, lastMs), row("old", wrong, wrong)],
  });
  const time = await start();
  expect(time.nowMs()).toBe(begin + 50_000);
  await time.stop();
});
