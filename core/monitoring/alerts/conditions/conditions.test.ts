import { describe, expect, it } from "vitest";
import type { SnapshotState } from "#core/backup/snapshots/names.ts";
import type { ErrorCode } from "#core/kernel/errors.ts";
import { severities } from "#core/monitoring/channels/names.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { emptyAlertSources } from "#testing/data/empty-alert-sources.ts";
import type { ConditionContext } from "./condition.ts";
import { conditionNames, findConditions, getConditionKind } from "./find-conditions.ts";
import type { MonitoredDatacenter, SnapkeepStatus } from "./system-status.ts";

const now = Date.parse("2026-12-19T12:00:00Z");
const ago = (hours: number): string => new Date(now - hours * 3_600_000).toISOString();
const well: SnapkeepStatus = {
  store: { state: "ok", freeBytes: 1e12 },
  recordsFault: null,
  unlisted: 0,
  certificates: [],
  tokens: [],
  unreached: [],
  destinations: [],
  listings: [],
};

const dc = { clusterId: "c-1", clusterName: "prod" };
const health = (state: MonitoredDatacenter["health"]["state"], hours: number, serversHealthy = 3) => ({
  state,
  since: ago(hours),
  problem: state === "ok" ? null : "No cluster leader",
  serversHealthy,
  serversTotal: 3,
});
const attempt = (state: SnapshotState, hours = 1, failureCode: ErrorCode | null = null) => ({
  id: "s-2",
  takenAt: ago(hours),
  state,
  failureCode,
  failureText: state === "failed" ? "No cluster leader" : null,
});

function facts(change: Partial<MonitoredDatacenter> = {}): MonitoredDatacenter {
  return {
    clusterId: "c-1",
    clusterName: "prod",
    datacenter: "dc1",
    health: health("ok", 100),
    objectiveMinutes: 24 * 60,
    removal: null,
    lastGood: { id: "s-1", takenAt: ago(2), archiveBytes: 2e9, verifiedAt: ago(2) },
    lastAttempt: attempt("verified", 2),
    ahead: null,
    sizes: [2e9, 2e9, 2e9, 2e9, 2e9],
    lastProven: { at: ago(24), ms: 1_000 },
    copies: { bad: 0, text: null },
    unlocked: { count: 0, text: null },
    ...change,
  };
}
const fail = (_condition: string, error: unknown): never => {
  throw error;
};
async function found(datacenters: MonitoredDatacenter[], snapkeep: Partial<SnapkeepStatus> = {}) {
  const known = { datacenters, snapkeep: { ...well, ...snapkeep }, sources: emptyAlertSources, nowMs: now };
  const all = await findConditions(known, fail);
  // The *Alerts* page selects channels by the highest possible severity of each condition.
  for (const { condition, severity } of all.conditions)
    expect(severities.indexOf(severity), condition).toBeLessThanOrEqual(
      severities.indexOf(getConditionKind(condition).worst ?? "warning"),
    );
  return all;
}
const listAlertLines = async (change: Partial<MonitoredDatacenter>, snapkeep: Partial<SnapkeepStatus> = {}) =>
  (await found([facts(change)], snapkeep)).conditions.map(
    ({ condition, severity, title }) => `${severity} ${condition}: ${title}`,
  );

it("alert names and keys stay as released, because channels and open incidents refer to them", async () => {
  const released = [
    "no-snapshot",
    "overdue",
    "failing",
    "no-leader",
    "unreachable",
    "size",
    "proof",
    "copies",
    "locks",
    "store",
    "records",
    "certificate",
    "token",
  ] as const;
  expect(conditionNames).toEqual(expect.arrayContaining([...released]));
  const ending = [{ clusterId: "c-1", clusterName: "prod", validUntil: ago(-48) }];
  const bad = {
    lastGood: { id: "s", takenAt: ago(30), archiveBytes: 1, verifiedAt: null },
    lastAttempt: attempt("failed"),
    sizes: [2e10, 2e9, 2.1e9, 1.9e9, 2e9],
    lastProven: { at: ago(24 * 40), ms: null },
    copies: { bad: 1, text: null },
    unlocked: { count: 1, text: null },
  };
  const all = [
    facts(bad),
    facts({ datacenter: "dc2", lastGood: null }),
    facts({ datacenter: "dc3", health: health("no_leader", 1) }),
    facts({ datacenter: "dc4", health: health("unreachable", 1) }),
  ];
  const { conditions } = await found(all, {
    store: { state: "full", freeBytes: 0 },
    recordsFault: "broken",
    unlisted: 1,
    certificates: ending,
    tokens: ending,
    unreached: [{ clusterId: "c-2", clusterName: "stage", problem: "refused", since: ago(1) }],
    destinations: [{ id: "d-1", name: "offsite", held: "It is empty.", failingSince: null, text: null }],
  });
  expect(conditions.map(({ key }) => key).sort()).toEqual(
    [
      ...["overdue", "failing", "size", "proof", "copies", "locks"].map((name) => `c-1/dc1/${name}`),
      "c-1/dc2/no-snapshot",
      "c-1/dc3/no-leader",
      "c-1/dc4/unreachable",
      "c-1/certificate",
      "c-1/token",
      "c-2/unreachable",
      "destination/d-1",
      "records",
      "store",
      "unlisted",
    ].sort(),
  );
  expect(new Set(conditions.map(({ condition }) => condition))).toEqual(new Set(released));
});

it("nothing is reported without a problem", async () => {
  expect(await listAlertLines({})).toEqual([]);
});

describe("the alerts for a datacenter", () => {
  it.each<[string, Partial<MonitoredDatacenter>, string[]]>([
    [
      "that has missed its RPO",
      { lastGood: { id: "s", takenAt: ago(30), archiveBytes: 1, verifiedAt: null } },
      ["critical overdue: dc1 in prod has had no good snapshot since 2026-12-18 06:00 UTC."],
    ],
    ["without any", { lastGood: null }, ["critical no-snapshot: dc1 in prod has no good snapshot."]],
    [
      "with only imported snapshots",
      { lastGood: null, importedAt: ago(0) },
      ["critical no-snapshot: Snapkeep hasn't taken a good snapshot of dc1 in prod."],
    ],
    [
      "that was connected an hour ago",
      { lastGood: null, lastAttempt: null, health: health("ok", 1) },
      ["notice no-snapshot: dc1 in prod has no good snapshot."],
    ],
    [
      "whose newest snapshot failed",
      { lastAttempt: attempt("failed") },
      ["warning failing: The latest snapshot of dc1 in prod failed."],
    ],
    [
      "whose stale snapshot is from a past outage",
      { health: { ...health("ok", 0.5), recoveredAt: ago(0.5) }, lastAttempt: attempt("stale") },
      [],
    ],
    [
      "whose stale snapshot came after an outage",
      { health: { ...health("ok", 1.5), recoveredAt: ago(1.5) }, lastAttempt: attempt("stale") },
      ["warning failing: The latest snapshot of dc1 in prod is stale."],
    ],
    [
      "without a leader for an hour",
      { health: health("no_leader", 1) },
      ["critical no-leader: dc1 in prod has no leader."],
    ],
    [
      "that is electing a leader",
      { health: health("no_leader", 0.01) },
      ["notice no-leader: dc1 in prod has no leader."],
    ],
    [
      "whose snapshot failed because it lost its leader a minute earlier",
      { health: health("no_leader", 1 / 60), lastAttempt: attempt("failed", 0.01, "consul_no_leader") },
      ["critical no-leader: dc1 in prod has no leader."],
    ],
    [
      "whose snapshot is stale, before anybody has seen that the leader is gone",
      { lastAttempt: attempt("stale", 0.001) },
      [],
    ],
    [
      "without a leader, whose snapshot failed for another reason",
      { health: health("no_leader", 1), lastAttempt: attempt("failed", 0.5, "storage_full") },
      [
        "warning failing: The latest snapshot of dc1 in prod failed.",
        "critical no-leader: dc1 in prod has no leader.",
      ],
    ],
    [
      "with one server down",
      { health: health("ok", 1, 2) },
      ["notice servers: 1 of 3 servers of dc1 in prod is unhealthy."],
    ],
    [
      "whose dead server Autopilot has removed",
      { health: { ...health("ok", 1, 2), serversTotal: 2, serversVoting: 2 } },
      ["notice servers: dc1 in prod has only two voting servers."],
    ],
    [
      "whose third server doesn't vote",
      { health: { ...health("ok", 1), serversVoting: 2 } },
      ["notice servers: dc1 in prod has only two voting servers."],
    ],
    ["with a single server", { health: { ...health("ok", 1, 1), serversTotal: 1, serversVoting: 1 } }, []],
    [
      "with a snapshot from the future",
      { ahead: { id: "s-9", takenAt: "2031-03-03T03:00:00Z" } },
      ["notice clock: A snapshot of dc1 in prod has a timestamp in the future: 2031-03-03 03:00 UTC."],
    ],
    [
      "that is much smaller than usual, which is left to the alerts of losses",
      { sizes: [2e7, 2e9, 2.1e9, 1.9e9, 2e9] },
      [],
    ],
    [
      "that is ten times as large as usual",
      { sizes: [2e10, 2e9, 2.1e9, 1.9e9, 2e9] },
      ["warning size: The latest snapshot of dc1 in prod is 20.0 GB instead of the usual 2.0 GB."],
    ],
    ["that is small anyway", { sizes: [8e5, 1e5, 1e5, 1e5, 1e5] }, []],
    ["that grows", { sizes: [2.9e9, 2e9, 1.9e9, 1.8e9, 1.7e9] }, []],
    [
      "with copies that can't be made",
      { copies: { bad: 2, text: "Is it mounted?" } },
      ["warning copies: 2 copies of dc1 in prod can't be used."],
    ],
    [
      "with a snapshot that has no good archive left",
      { copies: { bad: 1, text: "The copy is missing.", lostSnapshotIds: ["s-1"] } },
      ["warning copies: 1 snapshot of dc1 in prod can't be restored."],
    ],
    [
      "whose latest snapshot has lost its only archive",
      { lastAttempt: attempt("corrupt"), copies: { bad: 1, text: null, lostSnapshotIds: ["s-2"] } },
      ["warning failing: The latest snapshot of dc1 in prod is corrupt."],
    ],
    [
      "whose latest snapshot and an earlier one have lost theirs",
      { lastAttempt: attempt("corrupt"), copies: { bad: 2, text: null, lostSnapshotIds: ["s-1", "s-2"] } },
      [
        "warning failing: The latest snapshot of dc1 in prod is corrupt.",
        "warning copies: 2 snapshots of dc1 in prod can't be restored.",
      ],
    ],
    [
      "whose last successful restore or drill is old",
      { lastProven: { at: ago(24 * 40), ms: null } },
      ["warning proof: No restore or drill of dc1 in prod has succeeded since 2026-11-09 12:00 UTC."],
    ],
  ])("%s", async (_name, change, words) => {
    expect(await listAlertLines(change)).toEqual(words);
  });

  it("that wasn't checked since the start keeps its state", async () => {
    const open = conditionNames.map((condition) => ({
      key: `c-1/dc1/${condition}`,
      condition,
      since: new Date(0),
    }));
    const sources = {
      ...emptyAlertSources,
      alertStore: { ...emptyAlertSources.alertStore, listOpenAlerts: async () => open },
    };
    const datacenters = [facts({ health: health("unknown", 1) })];
    const { conditions, isAsBefore } = await findConditions(
      { datacenters, snapkeep: well, sources, nowMs: now },
      fail,
    );
    expect(conditions).toEqual([]);
    expect(open.filter(isAsBefore).map(({ condition }) => condition)).toEqual([
      "no-leader",
      "unreachable",
      "servers",
    ]);
  });
});

it("Snapkeep itself is watched, too", async () => {
  const snapkeep = {
    store: { state: "full" as const, freeBytes: 1e6 },
    recordsFault: "broken",
    certificates: [{ clusterId: "c-1", clusterName: "prod", validUntil: ago(-48) }],
    tokens: [
      { clusterId: "c-1", clusterName: "prod", validUntil: ago(-48) },
      { clusterId: "c-2", clusterName: "stage", validUntil: ago(-480) },
      { clusterId: "c-3", clusterName: "dev", validUntil: ago(-24 * 31) },
    ],
  };
  expect((await listAlertLines({}, snapkeep)).map((line) => line.split(":")[0])).toEqual([
    "critical store",
    "critical records",
    "warning certificate",
    "warning token",
    "notice token",
  ]);
});

it.each([
  [48, 96, "CA certificate"],
  [96, 48, "client certificate"],
  [9_000, 48, "client certificate"],
])(
  "of a CA with %i hours left and a client with %i, one alert names the %s",
  async (caHours, clientHours, what) => {
    const cluster = { clusterId: "c-1", clusterName: "prod" };
    const certificates = [
      { ...cluster, validUntil: ago(-caHours) },
      { ...cluster, validUntil: ago(-clientHours), isClient: true },
    ];
    expect(await listAlertLines({}, { certificates })).toEqual([
      expect.stringContaining(`The ${what} of prod expires`),
    ]);
  },
);

it("a cluster that never answered is unreachable after a minute", async () => {
  const unreached = (minutes: number) => [
    { clusterId: "c-2", clusterName: "stage", problem: "connection refused", since: ago(minutes / 60) },
  ];
  const title = "unreachable: Snapkeep has never connected to stage.";
  expect(await listAlertLines({}, { unreached: unreached(0.5) })).toEqual([`notice ${title}`]);
  expect(await listAlertLines({}, { unreached: unreached(4) })).toEqual([`critical ${title}`]);
});

it("a destination is reported once, with the problem found or the time since it fails", async () => {
  const destination = {
    id: "d-1",
    name: "offsite",
    held: null,
    failingSince: ago(30),
    text: "Access denied.",
  };
  const words = async (change: object) =>
    (await found([], { destinations: [{ ...destination, ...change }] })).conditions.map(
      ({ key, severity, title, detail }) => [key, severity, title, detail],
    );
  expect(await words({})).toEqual([
    [
      "destination/d-1",
      "warning",
      "Copies to offsite have failed since 2026-12-18 06:00 UTC.",
      "Access denied.",
    ],
  ]);
  expect(await words({ held: "The folder is empty. Is the disk mounted?", failingSince: null })).toEqual([
    [
      "destination/d-1",
      "warning",
      "Copies to offsite have stopped: it may be the wrong location.",
      "The folder is empty. Is the disk mounted? Restore the location, or confirm it on the Destinations page.",
    ],
  ]);
});

it("no alert ends after a start before its condition was checked", async () => {
  const cluster = { id: "c-2" } as ClusterView;
  const { conditions, isAsBefore } = await findConditions(
    {
      datacenters: [facts()],
      snapkeep: { ...well, unlisted: null, tokens: [{ ...dc, validUntil: "unknown" }] },
      nowMs: now,
      sources: { ...emptyAlertSources, isChecked: () => false, clusters: { list: async () => [cluster] } },
    },
    fail,
  );
  expect(conditions).toEqual([]);
  const open = ["records", "unlisted", "c-1/token", "c-2/unreachable", "store"];
  expect(open.filter((key) => isAsBefore({ key, condition: "size" }))).toEqual(open.slice(0, -1));
});

it("two restores of one datacenter are two alerts, and one that can't be checked doesn't hide the others", async () => {
  const row = { clusterId: "c-1", clusterName: "prod", datacenter: "dc1", byName: "ada" };
  const listWaiting = async () =>
    [
      { id: "r-1", ...row },
      { id: "r-2", ...row },
    ] as Awaited<ReturnType<ConditionContext["sources"]["restoreStore"]["listWaiting"]>>;
  const broken = async () => {
    throw new Error("the table is damaged");
  };
  const failed: string[] = [];
  const { conditions, isAsBefore } = await findConditions(
    {
      datacenters: [facts()],
      snapkeep: well,
      nowMs: now,
      sources: {
        ...emptyAlertSources,
        drillStore: { ...emptyAlertSources.drillStore, findLatestFinished: broken },
        restoreStore: { ...emptyAlertSources.restoreStore, listUnsettled: listWaiting, listWaiting },
      },
    },
    (condition) => failed.push(condition),
  );
  expect(conditions.map(({ key }) => key)).toEqual([
    "c-1/dc1/restore/r-1",
    "c-1/dc1/restore/r-2",
    "c-1/dc1/approval/r-1",
    "c-1/dc1/approval/r-2",
  ]);
  expect(failed).toEqual(["drill"]);
  expect(isAsBefore({ key: "c-1/dc1/drill", condition: "drill" })).toBe(true);
});

it.each([
  [59, "notice"],
  [61, "warning"],
])("two servers that have been unhealthy for %i seconds are a %s", async (seconds, severity) => {
  const unhealthy = { ...health("ok", 100, 1), unhealthySince: ago(seconds / 3_600) };
  expect((await found([facts({ health: unhealthy })])).conditions).toMatchObject([{ severity }]);
});
