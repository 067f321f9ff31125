import type { Loss, MissingPart } from "#core/inspect/changes/contract.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import type { DatacenterSituation } from "#core/monitoring/datacenters/status/situation.ts";
import { createLatestOnlyChoice } from "#core/restore/full/choice/index.ts";

export const toTestTime = (time: string) => `2026-07-23T${time}:00.000Z`;
export const sampleSnapshot = { snapshotId: "s-1", takenAt: toTestTime("02:32") };
export const protectedSituation: DatacenterSituation = {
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

export const sampleFolder = { keyId: "", text: "payments/routes/", isUtf8: true, isFolder: true };
export const missingKeysPart: MissingPart = {
  kind: "kv",
  place: sampleFolder,
  count: 30,
  of: 30,
  names: [],
  selections: [{ prefix: sampleFolder.text, onlyMissing: true }],
};
export const missingPolicyPart: MissingPart = {
  ...missingKeysPart,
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
  folder: sampleFolder.text,
  snapshot: sampleSnapshot,
  firstSeenAt: toTestTime("03:11"),
  count: parts.reduce((sum, { count }) => sum + count, 0),
  selections: parts.flatMap((part) => part.selections),
  missingIn: null,
  leads: true,
  severity: "warning",
  isRestorable: true,
});
export const sampleLargeLoss = { id: "m-1", words: "180 of 180 keys", snapshot: sampleSnapshot };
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
export const withLiveState = (
  change: Partial<DatacenterSituation["live"]>,
  situation = protectedSituation,
): DatacenterSituation => ({
  ...situation,
  live: { ...situation.live, ...change },
});
export const deniedSituation = { ...protectedSituation, denial: "ACL not found" };
export const withCheckState = (state: DatacenterSituation["live"]["check"]["state"]) =>
  withLiveState({ check: { ...protectedSituation.live.check, state } });

export const withHealth = (
  change: Partial<DatacenterSituation["health"]>,
  situation = protectedSituation,
): DatacenterSituation => ({
  ...situation,
  health: { ...situation.health, ...change },
});
export const newServersSituation = withHealth({ newServersSince: toTestTime("03:10") });
export const rejectedTokenSituation = withHealth(
  { tokenProblem: "ACL not found" },
  { ...protectedSituation, denial: "ACL not found" },
);
export const createWentBackSituation = (laterIndex: number, keyCount: number): DatacenterSituation => {
  const proof = {
    snapshotId: "s-1",
    raftIndex: 80,
    laterIndex,
    foundAt: toTestTime("03:10"),
    followsOutage: true,
    isRecurring: false,
  };
  return {
    ...withLiveState({ large: sampleLargeLoss, check: { ...protectedSituation.live.check, keys: keyCount } }),
    offer: { kind: "behind", ...sampleSnapshot, proof },
  };
};
export const withAlerts = (situation: DatacenterSituation, ...alerts: AlertView[]): DatacenterSituation => ({
  ...situation,
  alerts,
});
