import type { Loss, MissingPart } from "#core/inspect/changes/contract.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import { createLatestOnlyChoice } from "#core/restore/full/choice/index.ts";
import type { Situation } from "./situation.ts";

export const toTestTime = (time: string) => `2026-07-23T${time}:00.000Z`;
export const snapshot = { snapshotId: "s-1", takenAt: toTestTime("02:32") };
export const fine: Situation = {
  name: "dc1",
  health: {
    clusterId: "c-1",
    clusterName: "prod",
    datacenter: "dc1",
    state: "ok",
    leader: "10.0.0.1:8300",
    problem: null,
    serversTotal: 3,
    serversHealthy: 3,
    consulVersion: "1.21.3",
    raftIndex: 9,
    checkedAt: toTestTime("03:14"),
    since: toTestTime("02:19"),
    objectiveMinutes: 120,
    isListed: true,
    removal: null,
  },
  lastGood: { id: "s-1", takenAt: toTestTime("02:32") },
  toRestore: createLatestOnlyChoice({ id: "s-1", takenAt: toTestTime("02:32") }),
  denial: null,
  live: {
    check: { state: "checked", checkedAt: toTestTime("03:14"), keys: 4_812, problem: null, notChecked: [] },
    losses: [],
    large: null,
  },
  alerts: [],
  facts: [{ name: "drill", state: "not_needed", at: null }],
  quorum: null,
  nowMs: Date.parse(toTestTime("03:14")),
};

export const folder = { keyId: "", text: "payments/routes/", isUtf8: true, isFolder: true };
export const keys: MissingPart = {
  kind: "kv",
  place: folder,
  count: 30,
  of: 30,
  names: [],
  selections: [{ prefix: folder.text, onlyMissing: true }],
};
export const policy: MissingPart = {
  ...keys,
  kind: "acl-policy",
  place: null,
  count: 1,
  selections: [{ kind: "acl-policy", onlyMissing: true }],
};
export const createTestLoss = (...parts: MissingPart[]): Loss => ({
  id: "l-1",
  clusterId: "c-1",
  datacenter: "dc1",
  parts,
  folder: folder.text,
  snapshot,
  firstSeenAt: toTestTime("03:11"),
  count: parts.reduce((sum, { count }) => sum + count, 0),
  selections: parts.flatMap((part) => part.selections),
  missingIn: null,
  leads: true,
  removalId: null,
  severity: "warning",
  isRestorable: true,
});
export const large = { id: "m-1", words: "180 of 180 keys", snapshot };
export const createTestAlert = (condition: string, severity: string, title: string) =>
  ({
    clusterName: "prod",
    datacenter: "dc1",
    condition,
    severity,
    title,
    detail: "",
    action: null,
  }) as AlertView;
export const withLiveState = (change: Partial<Situation["live"]>, situation = fine): Situation => ({
  ...situation,
  live: { ...situation.live, ...change },
});
export const denied = { ...fine, denial: "ACL not found" };
export const withCheckState = (state: Situation["live"]["check"]["state"]) =>
  withLiveState({ check: { ...fine.live.check, state } });

export const withHealth = (change: Partial<Situation["health"]>, situation = fine): Situation => ({
  ...situation,
  health: { ...situation.health, ...change },
});
export const replaced = withHealth({ newServersSince: toTestTime("03:10") });
export const rejected = withHealth({ tokenProblem: "ACL not found" }, { ...fine, denial: "ACL not found" });
export const createWentBackSituation = (laterIndex: number, keyCount: number): Situation => {
  const proof = {
    snapshotId: "s-1",
    raftIndex: 80,
    laterIndex,
    foundAt: toTestTime("03:10"),
    followsOutage: true,
    isRecurring: false,
  };
  return {
    ...withLiveState({ large, check: { ...fine.live.check, keys: keyCount } }),
    offer: { kind: "behind", ...snapshot, proof },
  };
};
export const withAlerts = (situation: Situation, ...alerts: AlertView[]): Situation => ({
  ...situation,
  alerts,
});
