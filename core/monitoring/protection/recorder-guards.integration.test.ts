import { expect, it } from "vitest";
import { createLogger } from "#core/kernel/logger.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { dc1, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { createSafeguardRecordStore } from "./record-store.ts";
import { createSafeguardRecorder } from "./recorder.ts";

const newFixture = prepareDeletionFixtures();

it("ends the record of a safeguard when its state changes, so that no time counts as both", async () => {
  const { db, clock, pass } = await newFixture();
  const startMs = clock.nowMs();
  const recordState = (state: "ok" | "gap"): Promise<void> =>
    createSafeguardRecorder({
      store: createSafeguardRecordStore(db),
      protection: {
        judgeDatacenters: async () =>
          [{ ...dc1, drillSchedule: null, safeguards: [{ name: "copy", state, at: null }] }] as never,
      },
      health: { listDatacenters: async () => ({ datacenters: [], unreached: [] }) as never },
      snapshots: { findLatestGood: async () => new Map(), findLatestProofs: async () => new Map() },
      clock,
      log: createLogger("silent"),
    }).recordStates();
  await recordState("ok");
  pass(10 * minuteMs);
  await recordState("ok");
  pass(minuteMs);
  await recordState("gap");
  const records = await db.prisma.safeguardRecord.findMany({ orderBy: { fromAt: "asc" } });
  const toMinutes = (at: Date): number => (at.getTime() - startMs) / minuteMs;
  expect(records.map(({ state, fromAt, untilAt }) => [state, toMinutes(fromAt), toMinutes(untilAt)])).toEqual(
    [
      ["ok", 0, 11],
      ["gap", 11, 26],
    ],
  );
});
