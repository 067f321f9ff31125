// The data that alert conditions get from a healthy installation, for tests that change one thing.
import { hourMs } from "#core/kernel/time/durations.ts";
import type { ConditionContext } from "#core/monitoring/alerts/conditions/condition.ts";
import { emptyAlertSources } from "./empty-alert-sources.ts";

export const nowMs = Date.parse("2027-03-01T12:00:00Z");
export const ago = (hours: number): string => new Date(nowMs - hours * hourMs).toISOString();
export const dc = { clusterId: "c-1", clusterName: "prod", datacenter: "dc1" };
export const good = (hours: number) => ({
  lastGood: { id: "s-1", takenAt: ago(hours), verifiedAt: ago(hours) },
});
export const gives = (value: unknown) => async () => value;
export const disk = {
  id: "d-1",
  name: "disk",
  enabled: true,
  heldFor: null,
  failingSince: null,
  clusterId: null,
  datacenter: null,
};

/** Another cluster also has a dc1, and its outage must change nothing for this one. */
const foreignAlert = { key: "c-2/dc1/no-leader", since: new Date(ago(0.5)) };

/** The differences from a healthy installation. Rows have only the fields that their condition reads. */
export type Change = {
  facts?: object;
  health?: object;
  snapkeep?: object;
  sources?: object;
  datacenters?: object[];
};

export function knownWith({ facts, health, snapkeep, sources, datacenters }: Change): ConditionContext {
  const well = {
    ...dc,
    ...good(0),
    objectiveMinutes: 1_440,
    removal: null,
    lastAttempt: null,
    ahead: null,
    sizes: [],
    lastProven: { at: ago(0) },
    copies: { bad: 0 },
    unlocked: { count: 0 },
    health: { state: "ok", since: ago(0.1), problem: null, serversHealthy: 3, serversTotal: 3, ...health },
  };
  const lists = { certificates: [], tokens: [], unreached: [], destinations: [], listings: [] };
  const known = {
    nowMs,
    datacenters: datacenters ?? [{ ...well, ...facts }],
    snapkeep: {
      store: { state: "ok", freeBytes: 1e12 },
      recordsFault: null,
      unlisted: 0,
      ...lists,
      ...snapkeep,
    },
    sources: {
      ...emptyAlertSources,
      alertStore: { ...emptyAlertSources.alertStore, findLastActor: gives("ada") },
      clusters: { list: gives([{ id: "c-1" }]) },
      copyStore: { listDestinations: gives([disk]) },
      backups: gives([{ ...disk, ageMs: 0, lastAt: ago(0), fault: null }]),
      ...sources,
    },
  } as ConditionContext;
  const { alertStore } = known.sources;
  const listOpenAlerts = async () => [foreignAlert, ...(await alertStore.listOpenAlerts())];
  return {
    ...known,
    sources: { ...known.sources, alertStore: { ...alertStore, listOpenAlerts } },
  } as ConditionContext;
}

type Sources = ConditionContext["sources"];

/** Only the names of the answers are typed, so that a renamed method can't leave its answer behind. */
export const asked = <Source extends keyof Sources>(
  source: Source,
  answers: { [Name in keyof Sources[Source]]?: unknown },
): Change => ({
  sources: { [source]: { ...emptyAlertSources[source], ...answers } },
});

/** A proof that the datacenter went back in an outage an hour ago. */
export const offer = {
  ...dc,
  snapshotId: "s-1",
  newestSnapshotId: "s-1",
  takenAt: ago(2),
  since: new Date(ago(1)),
  isCertain: true,
  proofText: "Its index fell.",
};
export const aftermath = (left: object) =>
  asked("outages", { readAftermath: gives({ offers: [], ...left }) });
