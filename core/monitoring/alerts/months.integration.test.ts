import path from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Database, openDatabase } from "#core/engine/db/index.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import type { ChannelMessage } from "#core/monitoring/channels/index.ts";
import { emptyAlertSources } from "#testing/data/empty-alert-sources.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { removeTempFolder } from "#testing/leftovers.ts";
import { newDataFolder } from "#testing/runtime.ts";
import { createAlertChecker } from "./alert-checker.ts";
import type { MonitoredDatacenter, SnapkeepStatus } from "./conditions/system-status.ts";
import { createAlertStore } from "./store.ts";

const stepMs = 6 * hourMs;
const begin = Date.parse("2027-01-01T00:00:00Z");
const end = begin + 100 * 24 * hourMs;
const snapkeep: SnapkeepStatus = {
  store: { state: "ok", freeBytes: 1e12 },
  recordsFault: null,
  unlisted: 0,
  certificates: [],
  tokens: [],
  unreached: [],
  destinations: [],
  listings: [],
};

let folder: string;
let db: Database;
beforeAll(async () => {
  folder = newDataFolder();
  db = await openDatabase({ file: path.join(folder, "snapkeep.db"), migrationsFolder });
  await db.prisma.$queryRawUnsafe("PRAGMA synchronous = OFF");
});
afterAll(async () => {
  await db.close();
  removeTempFolder(folder);
});

const createTestChecker = (
  nowMs: () => number,
  datacenters: () => MonitoredDatacenter[],
  onMessage?: (message: ChannelMessage) => void,
) =>
  createAlertChecker({
    store: createAlertStore(db),
    deliveries: {
      queueMessage: async (_channel, message) => onMessage?.(message),
      startSendingQueued: async () => undefined,
      idle: async () => undefined,
      stop: async () => undefined,
    },
    heartbeats: { startAllPings: async () => undefined, idle: async () => undefined },
    facts: async () => ({ datacenters: datacenters(), snapkeep }),
    sources: emptyAlertSources,
    queueFolderMessages: async () => undefined,
    link: "https://snapkeep.test",
    clock: { nowMs, monotonicMs: nowMs, seenMs: nowMs },
    log: createLogger("silent"),
  });

const newDatacenter: MonitoredDatacenter = {
  clusterId: "c-1",
  clusterName: "prod",
  datacenter: "dc1",
  health: {
    state: "ok",
    since: new Date(end).toISOString(),
    problem: null,
    serversHealthy: null,
    serversTotal: null,
  },
  objectiveMinutes: 24 * 60,
  removal: null,
  lastGood: null,
  lastAttempt: null,
  ahead: null,
  sizes: [],
  lastProven: null,
  copies: { bad: 0, text: null },
  unlocked: { count: 0, text: null },
};

const outage = fc.record({
  datacenter: fc.constantFrom("dc1", "dc2"),
  kind: fc.constantFrom<"takes" | "leader">("takes", "leader"),
  fromMs: fc.integer({ min: 72, max: 90 * 24 }).map((hours) => begin + hours * hourMs),
  hours: fc.integer({ min: 1, max: 120 }),
});

it("in 100 days of outages, each alert is raised once, repeated while it lasts, and resolved", async () => {
  // Whatever the seed, each datacenter gets each alert.
  const certain = ["dc1", "dc2"].flatMap((datacenter) => [
    { datacenter, kind: "takes", fromMs: begin + 6 * hourMs, hours: 36 },
    { datacenter, kind: "leader", fromMs: begin + 48 * hourMs, hours: 12 },
  ]);
  const outages = [...certain, ...(await fc.sample(fc.noBias(outage), { numRuns: 12 }))];
  let nowMs = begin;
  const told: { key: string; kind: ChannelMessage["kind"]; atMs: number }[] = [];
  const lastGood = new Map([
    ["dc1", begin],
    ["dc2", begin],
  ]);
  const isOut = (datacenter: string, kind: string) =>
    outages.some(
      (one) =>
        one.datacenter === datacenter &&
        one.kind === kind &&
        nowMs >= one.fromMs &&
        nowMs < one.fromMs + one.hours * hourMs,
    );
  const buildMonitoredDatacenter = (datacenter: string): MonitoredDatacenter => {
    const isFailing = isOut(datacenter, "takes") || isOut(datacenter, "leader");
    if (!isFailing) lastGood.set(datacenter, nowMs);
    const takenAt = new Date(lastGood.get(datacenter) ?? begin).toISOString();
    return {
      ...newDatacenter,
      datacenter,
      health: {
        ...newDatacenter.health,
        state: isOut(datacenter, "leader") ? "no_leader" : "ok",
        since: new Date(nowMs - hourMs).toISOString(),
      },
      lastGood: { id: "s-1", takenAt, archiveBytes: 1, verifiedAt: null },
      lastAttempt: {
        id: "s-1",
        takenAt,
        state: isFailing ? "failed" : "verified",
        failureCode: null,
        failureText: null,
      },
    };
  };
  const store = createAlertStore(db);
  const now = new Date(begin);
  await db.transaction((tx) =>
    store.putChannel(
      {
        id: "n-1",
        name: "ops",
        kind: "webhook",
        sealedConfig: "",
        clusterId: null,
        datacenter: null,
        leastSeverity: "warning",
        onlyJson: "[]",
        foldersJson: "[]",
        repeatHours: 24,
        enabled: true,
        byName: "ada",
        createdAt: now,
        updatedAt: now,
      },
      tx,
    ),
  );
  const watch = createTestChecker(
    () => nowMs,
    () => ["dc1", "dc2"].map(buildMonitoredDatacenter),
    ({ kind, alarms: alerts }) => told.push(...alerts.map(({ key }) => ({ key, kind, atMs: nowMs }))),
  );
  for (; nowMs < end; nowMs += stepMs) await watch.runRound();

  const keys = [...new Set(told.map(({ key }) => key))].sort();
  expect(keys).toEqual(
    ["dc1", "dc2"].flatMap((name) => ["failing", "no-leader", "overdue"].map((one) => `c-1/${name}/${one}`)),
  );
  for (const key of keys) {
    const its = told.filter((one) => one.key === key);
    expect(its.map(({ kind }) => kind[2]).join("")).toMatch(/^(i(p*)s)+$/);
    const repeats = its.filter(({ kind }, index) => kind === "repeated" && index > 0);
    expect(repeats.every(({ atMs }) => its.some((one) => one.atMs === atMs - 24 * hourMs))).toBe(true);
  }
});

it("a delayed check judges the status by the time at which it read it", async () => {
  let nowMs = end;
  const readSlowly = () => {
    nowMs += 25 * hourMs;
    return [newDatacenter];
  };
  const watch = createTestChecker(() => nowMs, readSlowly);
  const open = () => db.prisma.alarm.findMany({ where: { endedAt: null, condition: "no-snapshot" } });
  await watch.runRound();
  expect(await open()).toMatchObject([{ severity: "notice" }]);
  await watch.runRound();
  expect(await open()).toMatchObject([{ severity: "critical" }]);
});
