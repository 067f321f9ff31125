import type { RestoreDetail } from "#core/restore/full/contract.ts";
import type { PreflightLineName } from "./preflight-text.ts";

/** Names of the checks for the record of a restore, which lists the accepted warnings. */
const lineNames: Record<PreflightLineName, string> = {
  archive: "Archive",
  edition: "Edition",
  version: "Version",
  records: "Records",
  target: "Target",
  servers: "Servers",
  token: "Token",
  administrators: "Management tokens",
  same_cluster: "Different cluster",
  age: "Snapshot age",
  vault: "Vault",
  sessions: "Sessions and locks",
  nodes: "Nodes",
  others: "Other jobs",
  room: "Disk space",
  way_back: "Rollback",
  impact: "Impact",
  drill: "Drill",
  auth_methods: "Auth methods",
  primary: "Primary datacenter",
  fewer: "Fewer records",
  node_ids: "Node IDs",
  datacenter_name: "Datacenter name",
  workloads: "Workloads",
  peering: "Cluster peering",
  lost_peering: "Removed peerings",
  ca_provider: "CA provider",
  deleted_tokens: "Deleted tokens",
  origin: "Origin",
  address: "Address",
  writes: "Write access",
  shared_servers: "Shared servers",
};

export function describeAcceptedWarnings(accepted: RestoreDetail["accepted"]): string {
  return accepted.length === 0 ? "None" : accepted.map((name) => lineNames[name]).join(", ");
}
