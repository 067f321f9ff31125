import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import {
  createTimeZoneConverter,
  findStartOfLocalDay,
  normalizeTimeZone,
} from "#core/kernel/time/time-zone.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { daysPerWeek, type Week, type WeekBlock } from "../contract.ts";
import type { WeekStore } from "./week-store.ts";

type Subject = Pick<DatacenterHealth, "clusterId" | "datacenter" | "objectiveMinutes">;

/** The longest block that fits into the RPO. With shorter ones, a daily schedule would seem to have gaps. */
const chooseBlockMs = ({ objectiveMinutes }: Subject): number =>
  ([24, 12, 8, 6].find((hours) => hours * hourMs <= objectiveMinutes * minuteMs) ?? 4) * hourMs;

/** Blocks go by the zone's clocks, so a day on which they change has as many as any other. */
function createEmptyBlocks(blockMs: number, nowMs: number, timeZone: string): WeekBlock[] {
  const zone = createTimeZoneConverter(timeZone);
  const localNow = zone.toLocal(nowMs);
  const firstDay = (Math.floor(localNow / dayMs) - daysPerWeek + 1) * dayMs;
  const getBlockStart = (block: number) =>
    new Date(findStartOfLocalDay(zone, firstDay + block * blockMs)).toISOString();
  return Array.from({ length: Math.floor((localNow - firstDay) / blockMs) + 1 }, (_, block) => ({
    from: getBlockStart(block),
    until: getBlockStart(block + 1),
    good: "none",
    stale: 0,
    failed: 0,
    damaged: 0,
    missed: 0,
  }));
}

/** A datacenter's latest snapshot, and how its snapshots went in the last seven days. */
export async function readWeek(
  store: WeekStore,
  dc: Subject,
  nowMs: number,
  timeZone?: string,
): Promise<Week> {
  const blockMs = chooseBlockMs(dc);
  const blocks = createEmptyBlocks(blockMs, nowMs, normalizeTimeZone(timeZone));
  const good = await store.readGoodStateByBlock(dc, blocks);
  for (const block of blocks) block.good = good.get(block.from) ?? "none";
  for (const [storedAt, name, times] of await store.listTroublesSince(
    dc,
    new Date(blocks[0]?.from ?? nowMs),
  )) {
    const at = new Date(storedAt).toISOString();
    const block = blocks.find(({ until }) => at < until);
    if (block !== undefined) block[name] += times;
  }
  return {
    latest: await store.findLatestTakenSnapshot(dc, new Date(nowMs)),
    blocksPerDay: dayMs / blockMs,
    blocks,
  };
}
