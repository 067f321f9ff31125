import { describe, expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  aftermath,
  ago,
  asked,
  type Change,
  dc,
  disk,
  gives,
  good,
  knownWith,
  nowMs,
  offer,
} from "#testing/data/healthy-installation.ts";
import { type ConditionName, conditionNames, findConditions } from "../conditions/find-conditions.ts";
import { buildAlertMessage } from "../notifications/alert-message.ts";
import { judgeAlertOutcome } from "./outcomes.ts";

const workers = (states: Record<string, string>) =>
  asked("supervisor", {
    listWorkerStates: () => Object.entries(states).map(([name, state]) => ({ name, state })),
  });
const diskIs = (change: object): Change => ({
  sources: { copyStore: { listDestinations: gives([{ ...disk, ...change }]) }, backups: gives([]) },
});
const noDisk = asked("copyStore", {});
const pending = asked("alertStore", { hasPendingCopies: gives(true) });
const down = { health: { state: "unreachable", serversHealthy: null } };
const leaderless = { health: { state: "no_leader", serversHealthy: null } };
const rejected = { health: { tokenProblem: "ACL not found", serversHealthy: null } };
const noSnapshot = { facts: { lastGood: null } };
const oldProof = { facts: { lastProven: { at: ago(900) } } };
const noDrills = { ...oldProof, ...asked("drillStore", { findEnabledSchedule: gives(null) }) };
const restore = [{ ...dc, id: "r-1", state: "unknown", returnOf: null, openRepairsJson: null }];
const listed = (change: object) => ({
  snapkeep: {
    listings: [
      { ...disk, unaccepted: 0, fault: null, unchecked: 0, encryption: null, unencrypted: null, ...change },
    ],
  },
});
const expiring = (hours: number, lifetimeMs: number) => [{ ...dc, validUntil: ago(-hours), lifetimeMs }];
const live = (checkedAt: string, losses: object[] = [], large: object | null = null) => ({
  facts: good(2),
  ...asked("losses", { readState: gives({ check: { state: "checked", checkedAt }, losses, large }) }),
});
const unclear = { health: { unclearAnswer: "Something new", serversHealthy: null, since: ago(0.6) } };
const outageIsOpen = asked("alertStore", {
  listOpenAlerts: gives(
    ["no-leader", "unreachable"].map((form) => ({ key: `c-1/dc1/${form}`, since: new Date(0) })),
  ),
});
const wipe = [{ severity: "critical", firstSeenAt: ago(0) }];
const unclearEnds: Row["ends"] = {
  "an answer isn't understood": [{ ...unclear, facts: good(2) }, "stays"],
  "an answer isn't understood, and the deletion check hasn't run since": [
    { ...unclear, ...live(ago(2)) },
    "stays",
  ],
  "an answer isn't understood, but the deletion check works": [{ ...unclear, ...live(ago(0)) }, "works"],
  "an answer isn't understood, but a snapshot is verified": [unclear, "works"],
  "an answer isn't understood, and that snapshot isn't searched yet": [
    { ...unclear, ...asked("losses", { isSearched: gives(false) }) },
    "stays",
  ],
};

/** `ends`: a later situation, and `works`, `stays`, `no message` or a part of the reason that channels get. */
type Row = { fault: Change; ends: Record<string, [Change, string]>; isDeferrable?: true };
const works: Row["ends"] = { "all is well": [{}, "works"] };
const outageEnds: Row["ends"] = {
  "the records are there": [live(ago(0)), "works"],
  "an older loss is open": [live(ago(0), [{ severity: "critical", firstSeenAt: ago(9) }]), "works"],
  "the deletion check hasn't run since": [{ ...live(ago(2)), health: { since: ago(0.6) } }, "works"],
  "the records aren't checked yet": [live(ago(2)), "stays"],
  ...unclearEnds,
  "an answer isn't understood, and records are missing": [{ ...unclear, ...live(ago(0), wipe) }, "stays"],
  "the deletion check is off": [{ facts: good(2) }, "works"],
  "the deletion check is off, and all servers are new": [
    { facts: good(2), health: { newServersSince: ago(0.1) } },
    "stays",
  ],
  "the deletion check is off, and the servers were replaced long ago": [
    { facts: good(2), health: { newServersSince: ago(9) } },
    "works",
  ],
  "a snapshot has writes that may be missing": [aftermath({ offers: [offer] }), "stays"],
  "all servers are new, and only their names were checked": [
    { ...live(ago(0)), health: { newServersSince: ago(0.1) } },
    "stays",
  ],
  "all servers are new, and a snapshot is verified": [{ health: { newServersSince: ago(0.1) } }, "works"],
  "the leader's index looks too low": [aftermath({ isInDoubt: true }), "stays"],
  "its offer was dismissed": [aftermath({ hasClosedOffer: true }), "Writes may still be missing"],
  "its lost writes were restored": [
    aftermath({ hasClosedOffer: true, wereWritesRestored: true }),
    "writes were restored",
  ],
  "peers.json may have been used": [
    aftermath({ mayHaveDropped: true }),
    "config entries may have been dropped",
  ],
  "new servers are empty": [live(ago(0), wipe), "stays"],
  "counts have just shown that they are empty": [live(ago(0), [], { id: "l-1" }), "stays"],
  "an older large loss is open": [
    { ...live(ago(0), [], { id: "l-1" }), facts: { removal: { id: "l-1", before: ago(9) } } },
    "works",
  ],
  "a snapshot of them is empty": [{ facts: { removal: { before: ago(0) } } }, "stays"],
  "new servers reject the token": [rejected, "stays"],
  "Snapkeep has just started": [{ health: { state: "unknown" }, ...outageIsOpen }, "stays"],
  "the datacenter is removed": [{ datacenters: [] }, "ada removed the datacenter"],
};
const diskEnds: Row["ends"] = {
  ...works,
  "it is the wrong location": [diskIs({ heldFor: "missing" }), "stays"],
  "it is disabled": [diskIs({ enabled: false }), "ada "],
  "it is removed": [noDisk, "ada removed the destination"],
};
function endedLoss(change: object = {}): Change {
  const loss = {
    endedAt: new Date(nowMs),
    snapshotAt: new Date(ago(5)),
    parts: [{ kind: "kv", count: 2 }],
    originalParts: null,
    markedBy: null,
    isBackByName: true,
    isRestorable: true,
    ...change,
  };
  return asked("losses", { findByAlertKey: gives(loss) });
}
const settled = (change: object) => asked("restoreStore", { find: gives({ ...restore[0], ...change }) });
const lossRow = (loss: object): Row => ({
  fault: asked("losses", {
    listAlerting: gives([
      {
        ...dc,
        id: "l-1",
        isSeenTwice: true,
        level: "critical",
        currentLevel: "critical",
        largeUntil: null,
        startedAt: new Date(nowMs),
        snapshotAt: null,
        ...loss,
      },
    ]),
  }),
  ends: {
    "its records were restored or compared": [endedLoss({ isBackByName: false }), "are back"],
    "only the names are known": [endedLoss(), "compared. The 2027-03-01 07:00 UTC snapshot has"],
    "the old values are gone": [endedLoss({ isRestorable: false }), "deleted or is damaged"],
    "only the counts are back": [endedLoss({ parts: [] }), "names and values weren't compared"],
    "it is marked": [asked("losses", { findByAlertKey: gives({ markedBy: "ada" }) }), "ada marked"],
    "it is forgotten": [{}, "no message"],
  },
});

const table: Record<ConditionName, Row[]> = {
  "no-snapshot": [{ fault: noSnapshot, ends: works }],
  overdue: [
    { fault: { facts: good(25.6) }, ends: { ...works, "no snapshot is left": [noSnapshot, "stays"] } },
  ],
  failing: [
    {
      fault: { facts: { lastAttempt: { id: "s-2", state: "failed" } } },
      ends: { ...works, "the snapshot is deleted": [{ facts: good(5) }, "stays"] },
    },
    {
      fault: { facts: { lastAttempt: { id: "s-1", state: "corrupt" } } },
      ends: { "the archive is repaired": [{ facts: good(5) }, "works"] },
    },
  ],
  "no-leader": [{ fault: leaderless, ends: { ...outageEnds, "the last server dies": [down, "stays"] } }],
  unreachable: [{ fault: down, ends: { ...outageEnds, "one server returns": [leaderless, "stays"] } }],
  "went-back": [
    {
      fault: asked("outages", { listOffers: gives([offer]) }),
      ends: { "its offer has ended": [{}, "no longer offered"] },
    },
  ],
  servers: [
    {
      fault: { health: { serversHealthy: 1 } },
      ends: { ...works, "all die": [down, "stays"], "they can't be read": [rejected, "stays"] },
    },
  ],
  removal: [lossRow({ parts: [], lostCounts: [{ name: "keys", usual: 60, left: 0 }] })],
  loss: [lossRow({ parts: [{ kind: "acl-policy", count: 12, place: null }], lostCounts: [] })],
  size: [
    {
      fault: { facts: { sizes: [2e10, 2e9, 2e9, 2e9, 2e9] } },
      ends: {
        "it is usual": [{}, "in line with recent snapshots"],
        "no snapshot is left": [noSnapshot, "stays"],
      },
    },
  ],
  clock: [
    {
      fault: { facts: { ahead: { id: "s-2", takenAt: ago(-9) } } },
      ends: { "its time has come": [{}, "any more"] },
    },
  ],
  drill: [
    {
      fault: asked("drillStore", { findLatestFinished: gives({ id: "d-1", state: "failed" }) }),
      ends: works,
    },
  ],
  proof: [{ fault: oldProof, ends: { ...works, "the schedule is removed": [noDrills, "stays"] } }],
  restore: [
    {
      fault: asked("restoreStore", { listUnsettled: gives(restore) }),
      ends: {
        "it has succeeded": [
          settled({ state: "succeeded" }),
          "succeeded: the datacenter has the restored data",
        ],
        "it has replaced nothing": [settled({ state: "failed" }), "failed, and didn't replace"],
        "the data was the same": [settled({ verdict: "both" }), "makes no difference"],
        "a later restore has run": [settled({}), "still unknown, but a later restore"],
        "a week passes": [
          asked("restoreStore", {
            listUnsettled: async (since: Date) => (since.getTime() === 0 ? restore : []),
          }),
          "no message",
        ],
      },
    },
  ],
  repairs: [
    {
      fault: asked("restoreStore", { listWithOpenRepairs: gives(restore) }),
      ends: {
        "they are done": [asked("alertStore", {}), "works"],
        "a user dismisses them": [{}, "ada dismissed"],
      },
    },
  ],
  address: [
    {
      fault: asked("clusters", { list: gives([{ id: "c-1", name: "prod", asideAddresses: ["b:8500"] }]) }),
      ends: {
        "the addresses agree": [{}, "no longer sets"],
        "they are saved, and not compared yet": [asked("health", { hasCompared: () => false }), "stays"],
      },
    },
    {
      fault: { health: { movedAddress: "a:8500" } },
      ends: {
        "a user dismisses it": [{}, "ada dismissed"],
        "its servers are back": [asked("alertStore", {}), "no longer finds"],
      },
    },
    {
      fault: { health: { state: "unreachable", misroutedAddress: "a:8500" } },
      ends: { "the proxy is down": [{ ...down, ...asked("alertStore", {}) }, "stays"] },
    },
  ],
  approval: [
    {
      fault: asked("restoreStore", { listWaiting: gives(restore) }),
      ends: {
        "it is approved": [{}, "ada approved"],
        "it expires": [asked("alertStore", {}), "no longer pending"],
      },
    },
  ],
  revert: [
    {
      fault: asked("approvals", {
        listOpenChanges: gives([
          {
            ...dc,
            id: "y-1",
            basis: "v-1",
            text: "restore 1 key",
            accessJson: JSON.stringify({ scopes: [{ ...dc, folder: "a/" }] }),
          },
        ]),
      }),
      ends: {
        "it is approved": [{}, "ada approved"],
        "its team is removed": [asked("approvals", { findRequestState: gives("outdated") }), "is outdated"],
      },
    },
  ],
  copies: [
    {
      fault: { facts: { copies: { bad: 1 } } },
      ends: { "it is replaced": [{}, "good again"], "it is tried again": [pending, "stays"] },
    },
    {
      fault: { snapkeep: { destinations: [{ ...disk, held: "It is empty." }] } },
      ends: {
        ...diskEnds,
        "it fails in another way": [diskIs({ failingSince: new Date(nowMs) }), "stays"],
        "copies still wait": [pending, "stays"],
      },
    },
    {
      fault: listed({ fault: "Access denied." }),
      ends: {
        ...diskEnds,
        "Snapkeep has just started": [asked("listingTimes", { hasSucceeded: () => false }), "stays"],
      },
    },
    { fault: listed({ unchecked: 1 }), ends: { "it is enabled": [{}, "ada enabled"] } },
    {
      fault: listed({ unaccepted: 1 }),
      isDeferrable: true,
      ends: { "they are released": [{}, "ada released"] },
    },
  ],
  locks: [
    {
      fault: { facts: { unlocked: { count: 1 } } },
      ends: { "it is extended": [{}, "was extended"], "the copy is in doubt": [pending, "stays"] },
    },
  ],
  store: [
    {
      fault: { snapkeep: { store: { state: "full", freeBytes: 0 } } },
      ends: {
        ...works,
        "the disk is gone": [{ snapkeep: { store: { state: "missing", freeBytes: null } } }, "stays"],
      },
    },
  ],
  records: [
    {
      fault: { snapkeep: { recordsFault: "It is malformed." } },
      ends: { ...works, "it isn't checked yet": [{ sources: { isChecked: () => false } }, "stays"] },
    },
    {
      fault: { sources: { unreadableValues: () => ["the silences"] } },
      ends: { "no value is unreadable any more": [{}, "no unreadable value"] },
    },
    { fault: { snapkeep: { unlisted: 1 } }, isDeferrable: true, ends: works },
    {
      fault: asked("oldDatabase", { readView: gives({ snapshots: 1, since: ago(1) }) }),
      isDeferrable: true,
      ends: { "they are released": [{}, "ada released"] },
    },
  ],
  backup: [
    {
      fault: { sources: { backups: gives([{ ...disk, lastAt: ago(2), fault: "Access denied." }]) } },
      ends: diskEnds,
    },
  ],
  "api-token": [
    {
      fault: asked("tokens", { listExpiring: gives([{ name: "ci", expiresAt: ago(-48) }]) }),
      ends: { "it is revoked": [{}, "No token that is in use expires"] },
      isDeferrable: true,
    },
    {
      fault: asked("tokens", { listExpiring: gives([{ name: "ci", expiresAt: ago(0) }]) }),
      ends: { "it has expired": [{}, "have expired"] },
      isDeferrable: true,
    },
  ],
  channels: [
    {
      fault: asked("alertStore", { listFailingChannels: gives([{ id: "n-1", name: "chat" }]) }),
      ends: { "it works or is saved": [{}, "works again, or was saved"] },
    },
  ],
  "audit-chain": [
    {
      fault: asked("audit", {
        listChainBreaks: async () => [{ entry: 7, kind: "changed", words: "", foundAt: ago(1) }],
      }),
      ends: {
        "30 days have passed": [asked("audit", { listChainBreaks: async () => [] }), "closes after 30 days"],
      },
    },
  ],
  "audit-feed": [
    {
      fault: asked("audit", { feeds: { listFailures: () => [{ name: "siem", fault: { since: ago(1) } }] } }),
      ends: {
        ...works,
        "the receiver is removed": [
          asked("audit", { feeds: { listFailures: () => [], has: () => false } }),
          "was removed",
        ],
      },
    },
  ],
  exposure: [
    {
      fault: { sources: { databaseUses: gives([{ ...disk, use: "inherited" }]) } },
      isDeferrable: true,
      ends: { "it is decided": [{}, "ada decided"], "it is removed": [noDisk, "can still be read"] },
    },
  ],
  certificate: [{ fault: { snapkeep: { certificates: expiring(600, 365 * dayMs) } }, ends: works }],
  token: [
    { fault: { snapkeep: { tokens: expiring(1, dayMs) } }, ends: works },
    { fault: rejected, ends: { ...works, ...unclearEnds, "the servers die": [down, "stays"] } },
  ],
  settings: [
    {
      fault: asked("managed", {
        getDeviations: () => ({
          keptFields: [],
          refusedMoves: [],
          leftovers: [],
          teams: [{ ...dc, datacenter: "dc9", label: "orders", tokenHashes: [], channelFault: undefined }],
        }),
      }),
      ends: works,
      isDeferrable: true,
    },
    {
      fault: asked("managed", { getSettingsFileWarning: () => "A field is unknown." }),
      isDeferrable: true,
      ends: works,
    },
  ],
  workers: [
    {
      fault: workers({ copies: "hangs", retention: "fails" }),
      ends: {
        "both work again": [workers({ copies: "works", retention: "works", drills: "unproven" }), "works"],
        "the first hasn't run since a restart": [
          workers({ copies: "unproven", retention: "works" }),
          "stays",
        ],
        "the second hasn't run since a restart": [
          workers({ copies: "works", retention: "unproven" }),
          "stays",
        ],
      },
    },
  ],
  proxy: [
    {
      fault: { sources: { proxyFault: gives("Set it.") } },
      ends: { "it is trusted": [{}, "is trusted now"] },
    },
  ],
};

const find = (change: Change) =>
  findConditions(knownWith(change), (_, error) => {
    throw error;
  });

async function raise(name: ConditionName, fault: Change) {
  const found = (await find(fault)).conditions.find(({ condition }) => condition === name);
  if (found === undefined) throw new Error(`The fault doesn't raise ${name}.`);
  return {
    reasons: null,
    criticalTitle: null,
    ...found,
    id: "a-1",
    actionJson: JSON.stringify(found.action),
    since: new Date(ago(1)),
    endedAt: null,
    toldJson: "{}",
  };
}

async function endOf(alert: Awaited<ReturnType<typeof raise>>, later: Change): Promise<string> {
  const { conditions, isAsBefore } = await find(later);
  if (isAsBefore(alert) || conditions.some(({ key }) => key === alert.key)) return "stays";
  const outcome = await judgeAlertOutcome(alert, knownWith(later));
  if (outcome.type === "expires") return "no message";
  return outcome.type === "ends" ? outcome.reason : outcome.type;
}

describe.each(conditionNames.flatMap((name) => table[name].map((row) => ({ name, ...row }))))(
  "$name",
  ({ name, fault, ends, isDeferrable }) => {
    it.each(Object.entries(ends))("reports the right outcome if %s", async (_, [later, outcome]) => {
      expect(await endOf(await raise(name, fault), later)).toContain(outcome);
    });

    it("links to its fix, has reminders if it is urgent, and names who removed its cluster", async () => {
      const alert = await raise(name, fault);
      const { link, alarms } = buildAlertMessage(
        "raised",
        [alert],
        "https://snapkeep.test/alerts",
        () => "prod/dc1",
      );
      expect(link).not.toMatch(alert.datacenter === null ? /\/alerts$/ : /\/(alerts|clusters)$/);
      expect(alarms[0]?.title).not.toContain("dc1 in prod");
      expect(alert.isDeferrable).toBe(isDeferrable);
      const end = await endOf(alert, { datacenters: [], ...asked("clusters", {}) });
      expect(end.startsWith("ada removed the cluster")).toBe(alert.clusterId !== null);
    });
  },
);

it("an outage that stays open after the leader is back no longer suggests a stale snapshot", async () => {
  const outcome = await judgeAlertOutcome(await raise("no-leader", leaderless), knownWith(rejected));
  expect(outcome).toMatchObject({ type: "stays", actionJson: expect.stringContaining('"label":"Open"') });
});

it.each<[string, Change]>([
  ["a daily snapshot that takes ten minutes when the clocks change", { facts: good(25.17) }],
  ["an hourly snapshot with an RPO of an hour", { facts: { ...good(1.05), objectiveMinutes: 60 } }],
  ["one manual drill long ago", noDrills],
  ["a token for a day with four hours left", { snapkeep: { tokens: expiring(4, dayMs) } }],
  [
    "a certificate for a month with five days left",
    { snapkeep: { certificates: expiring(120, 30 * dayMs) } },
  ],
])("normal operation raises no alert: %s", async (_, change) => {
  expect((await find(change)).conditions).toEqual([]);
});

it.each([
  [15, "notice"],
  [30, "warning"],
  [-3_600, "warning"],
])(
  "a rejected token starts as a notice, and after %i seconds its severity is %s",
  async (seconds, severity) => {
    const first = await raise("token", rejected);
    expect(first.severity).toBe("notice");
    const listOpenAlerts = gives([{ ...first, since: new Date(nowMs - seconds * 1_000) }]);
    expect(await raise("token", { ...rejected, ...asked("alertStore", { listOpenAlerts }) })).toMatchObject({
      severity,
    });
  },
);
