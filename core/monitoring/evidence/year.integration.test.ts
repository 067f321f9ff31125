import { afterAll, beforeAll, expect, it } from "vitest";
import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { startClosedServer } from "#testing/faults/closed-server.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { openTestDatabase } from "#testing/test-records.ts";
import { evidenceReport } from "./contract.ts";

// More rows than one slice has, of a cluster that was removed.

const startMs = (Math.floor(Date.now() / dayMs) - 200) * dayMs;
const at = (hour: number, minutes = 0) => new Date(startMs + hour * hourMs + minutes * minuteMs);
const formatDay = (day: number) =>
  at(day * 24)
    .toISOString()
    .slice(0, 10);
const hours = Array.from({ length: 100 * 24 }, (_, hour) => hour);
/** dc2 has no snapshot on day 50. */
const isFailed = (datacenter: string, hour: number) => datacenter === "dc2" && Math.floor(hour / 24) === 50;
const cluster = { clusterId: "c-old", clusterName: "old" };
const slots = ["dc1", "dc2"].flatMap((datacenter) =>
  hours.map((hour) => ({
    datacenter,
    hour,
    id: `s-${datacenter}${hour}`,
    failed: isFailed(datacenter, hour),
  })),
);
const taken = slots.filter(({ failed }) => !failed);

let closed: Awaited<ReturnType<typeof startClosedServer>>;
let snapkeep: TestRuntime;

beforeAll(async () => {
  closed = await startClosedServer();
  snapkeep = await startRuntime({ consulAddress: closed.url });
  const db = await openTestDatabase(snapkeep.dataFolder);
  await db.prisma.scheduleRun.createMany({
    data: slots.map(({ datacenter, hour, id, failed }) => ({
      ...cluster,
      id,
      scheduleId: "h-1",
      datacenter,
      dueAt: at(hour),
      finishedAt: at(hour, 1),
      ...(failed
        ? { state: "failed" as const, text: "No leader" }
        : { state: "verified" as const, snapshotId: id }),
      attempts: hour === 300 ? 2 : 1,
    })),
  });
  // Some snapshots are known from their comparison, too.
  await db.prisma.snapshotChange.createMany({
    data: taken
      .filter(({ hour }) => hour % 7 === 0)
      .map(({ datacenter, hour, id }) => ({
        id,
        clusterId: cluster.clusterId,
        datacenter,
        takenAt: at(hour, 1),
        isTaken: true,
        kindsJson: "[]",
        mostlyInJson: "[]",
        removedFromJson: "[]",
      })),
  });
  const alert = (id: string, condition: "loss" | "no-leader", day: number) => ({
    ...cluster,
    id,
    key: condition,
    condition,
    datacenter: "dc2",
    severity: "critical" as const,
    title: id,
    criticalTitle: id,
    detail: "",
    since: at(day * 24),
    endedAt: at(day * 24 + 30),
  });
  await db.prisma.alarm.createMany({
    data: [
      alert("before", "loss", 2),
      alert("lost", "loss", 9),
      alert("a", "no-leader", 20),
      alert("b", "no-leader", 50),
    ],
  });
  await db.close();
});
afterAll(async () => {
  await snapkeep?.remove();
  closed?.stop();
});

async function report(from: number, to: number, datacenter?: string) {
  const input = { from: formatDay(from), to: formatDay(to), format: "json", datacenter } as const;
  return evidenceReport.parse(JSON.parse((await snapkeep.execute("evidence.report", input)).content));
}

it("counts each run and each snapshot once, and finds the day without one", async () => {
  const { datacenters, exceptions } = await report(10, 99);
  expect(datacenters).toMatchObject([
    {
      runs: { due: 2_160, done: 2_160, late: 1 },
      snapshots: { good: 2_160, longestGapMinutes: 60, daysWithout: [] },
    },
    {
      runs: { due: 2_160, failed: 24, causes: [{ text: "No leader", count: 24 }] },
      snapshots: {
        good: 2_136,
        longestGapMinutes: 25 * 60,
        daysWithout: [{ from: formatDay(50), to: formatDay(50) }],
      },
    },
  ]);
  expect(exceptions.map(({ kind, where }) => [kind, where[0]?.name, where[0]?.count])).toEqual([
    ["objective", "dc2 in old", 1],
    ["losses", "dc2 in old", 1],
    ["alerts", "dc2 in old", 2],
    ["runs", "dc2 in old", 24],
  ]);
});

it("has the losses and critical alerts that were active in the period, of the chosen datacenter", async () => {
  expect(await report(10, 99, "dc2")).toMatchObject({
    losses: [{ title: "lost", intended: [] }],
    criticalAlerts: [{ title: "b", count: 2, since: at(20 * 24).toISOString() }],
  });
  expect(await report(10, 99, "dc1")).toMatchObject({ losses: [], criticalAlerts: [] });
});

it("a gap that began before the period counts from the last good snapshot", async () => {
  expect((await report(51, 51, "dc2")).datacenters[0]?.snapshots.longestGapMinutes).toBe(25 * 60);
});

it("a period without any datacenter doesn't pass", async () => {
  expect((await report(-20, -10)).verdict).toBe("empty");
});
