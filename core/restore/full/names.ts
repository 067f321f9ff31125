// Lists and limits, without zod: the browser imports these.

/**
 * The state of a restore.
 * - `waiting`: for approval. `declined` and `expired`: it was not approved, and nothing was sent.
 * - `interrupted`: it ended early after the first byte, and the datacenter's data is being compared.
 * - `succeeded`: a new snapshot of the datacenter was compared and has the restored data. Never without a comparison.
 * - `refused`, `failed`, `cancelled`: nothing was replaced, because nothing was sent or because the comparison showed
 * it.
 * - `unknown`: data was sent, and the datacenter's data could not be compared or matches neither snapshot.
 */
export const restoreStates = [
  "waiting",
  "running",
  "interrupted",
  "succeeded",
  "refused",
  "failed",
  "unknown",
  "cancelled",
  "declined",
  "expired",
] as const;
export type RestoreState = (typeof restoreStates)[number];
/** `watching` can continue after the state is `succeeded`. */
export const restorePhases = [
  "waiting",
  "checking",
  "safety",
  "sending",
  "applying",
  "comparing",
  "watching",
  "done",
] as const;
export type RestorePhase = (typeof restorePhases)[number];

export const restoreReasonCharsMax = 500;
export const withoutSafetyReasonCharsMin = 10;
/** An older preflight must run again before a restore. */
export const preflightValidMs = 30 * 60_000;
/** How long a restore can be rolled back directly. After that, a preflight must show the changes first. */
export const rollbackForMs = 24 * 3_600_000;
/** How long a restore with an unknown outcome protects its snapshots, which further comparisons need. */
export const unknownHoldsMs = 24 * 3_600_000;
/** How long a request waits for approval. */
export const approvalValidMs = 60 * 60_000;

/** One name per check, with new ones at the end. Never rename one: accepted warnings are stored by name. */
export const preflightNames = [
  "archive",
  "edition",
  "version",
  "records",
  "target",
  "servers",
  "token",
  "administrators",
  "same_cluster",
  "age",
  "impact",
  "vault",
  "sessions",
  "nodes",
  "others",
  "room",
  "way_back",
  "drill",
  "auth_methods",
  "primary",
  "fewer",
  "node_ids",
  "datacenter_name",
  "workloads",
  "peering",
  "lost_peering",
  "ca_provider",
  "deleted_tokens",
  "origin",
  "address",
  "shared_servers",
  "writes",
] as const;
export type PreflightCheckName = (typeof preflightNames)[number];
/** The groups of the table "What changes", in order. */
export const impactGroups = ["kv", "catalog", "acl", "sessions", "config", "queries", "other"] as const;
export type ImpactGroup = (typeof impactGroups)[number];
export const impactChanges = ["comes_back", "reverts", "disappears"] as const;

/** The steps of a run, in order. A skipped step has no event, or one with the reason. */
export const restoreSteps = [
  "approval",
  "preflight",
  "safety",
  "sent",
  "applied",
  "leader",
  "compared",
  "token",
  "new_token",
  "previous_token",
  "nodes",
  "watch",
] as const;
export type RestoreStep = (typeof restoreSteps)[number];

/**
 * The address of the form for a full restore.
 * @param source the ID of a snapshot that goes into its own datacenter, or a target. Without its `snapshotId`, the snapshot is
 * still to be chosen.
 * @param hasNewServers whether the form first asks how to reach the servers
 */
export function buildNewRestoreHref(
  source: string | { clusterId: string | null; datacenter: string; snapshotId?: string },
  hasNewServers = false,
): string {
  const snapshotId = typeof source === "string" ? source : source.snapshotId;
  const query = new URLSearchParams(snapshotId === undefined ? {} : { snapshot: snapshotId });
  if (typeof source !== "string") {
    query.set("cluster", source.clusterId ?? "");
    query.set("datacenter", source.datacenter);
  }
  if (hasNewServers) query.set("servers", "new");
  return `/restores/new?${query}`;
}

/** The same form for a copy, which starts without a target. */
export const buildNewCopyHref = (snapshotId: string): string =>
  `${buildNewRestoreHref(snapshotId)}&copy=true`;

export const removedUnknownText = "It is unknown which records were removed.";

export const uncheckedRepairsText =
  "Other servers answer at the cluster's address now. Check the address, or dismiss the repairs if the restored servers are gone.";
