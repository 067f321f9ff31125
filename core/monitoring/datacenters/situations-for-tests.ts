import type { Loss, MissingPart } from "#core/inspect/changes/contract.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import { onlyLatest } from "#core/restore/full/choice/index.ts";
import type { Situation } from "./situation.ts";

export const at = (time: string) => `2026-07-23T${time}:00.000Z`;
export const snapshot = { snapshotId: "s-1", takenAt: at("02:32") };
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
    checkedAt: at("03:14"),
    since: at("02:19"),
    objectiveMinutes: 120,
    isListed: true,
    removal: null,
  },
  lastGood: { id: "s-1", takenAt: at("02:32") },
  toRestore: onlyLatest({ id: "s-1", takenAt: at("02:32") }),
  denial: null,
  live: {
    check: { state: "checked", checkedAt: at("03:14"), keys: 4_812, problem: null, notChecked: [] },
    losses: [],
    large: null,
  },
  alerts: [],
  facts: [{ name: "drill", state: "not_needed", at: null }],
  quorum: null,
  nowMs: Date.parse(at("03:14")),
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
export const lossOf = (...parts: MissingPart[]): Loss => ({
  id: "l-1",
  clusterId: "c-1",
  datacenter: "dc1",
  parts,
  folder: folder.text,
  snapshot,
  firstSeenAt: at("03:11"),
  count: parts.reduce((sum, { count }) => sum + count, 0),
  selections: parts.flatMap((part) => part.selections),
  missingIn: null,
  leads: true,
  removalId: null,
  severity: "warning",
  isRestorable: true,
});
export const large = { id: "m-1", words: "180 of 180 keys", snapshot };
export const alert = (condition: string, severity: string, title: string) =>
  ({
    clusterName: "prod",
    datacenter: "dc1",
    condition,
    severity,
    title,
    detail: "",
    action: null,
  }) as AlertView;
export const live = (change: Partial<Situation["live"]>, all = fine): Situation => ({
  ...all,
  live: { ...all.live, ...change },
});
export const denied = { ...fine, denial: "ACL not found" };
export const checked = (state: Situation["live"]["check"]["state"]) =>
  live({ check: { ...fine.live.check, state } });

export const withHealth = (change: Partial<Situation["health"]>, all = fine): Situation => ({
  ...all,
  health: { ...all.health, ...change },
});
export const replaced = withHealth({ newServersSince: at("03:10") });
export const rejected = withHealth({ tokenProblem: "ACL not found" }, { ...fine, denial: "ACL not found" });
export const wentBack = (laterIndex: number, keyCount: number): Situation => {
  const proof = {
    snapshotId: "s-1",
    raftIndex: 80,
    laterIndex,
    foundAt: at("03:10"),
    followsOutage: true,
    isRecurring: false,
  };
  return {
    ...live({ large, check: { ...fine.live.check, keys: keyCount } }),
    offer: { kind: "behind", ...snapshot, proof },
  };
};
export const withAlerts = (all: Situation, ...alerts: AlertView[]): Situation => ({ ...all, alerts });
