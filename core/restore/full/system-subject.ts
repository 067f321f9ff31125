import { type AuditSubject, createSystemSubject } from "#core/platform/audit/index.ts";
import type { PreflightRecord, RestoreRecord } from "./store.ts";

type SubjectRow = Pick<
  RestoreRecord | PreflightRecord,
  "id" | "clusterId" | "clusterName" | "datacenter" | "snapshotId" | "correlationId"
>;
type SystemAction = {
  action: "restore.run" | "restore.check" | "restore.request" | "restore.preflight";
  /** The part of Snapkeep that acts: `restart`, `expiry`. */
  by: string;
  correlationId?: string;
};

/** The audit subject of a restore or preflight that Snapkeep itself continues or ends. */
export function createRestoreSubject(
  row: SubjectRow & { reason?: string },
  systemAction: SystemAction,
): AuditSubject {
  const { correlationId, reason = null } = row;
  return createSystemSubject({ target: toRestoreAuditTarget(row), reason, correlationId, ...systemAction });
}

function toRestoreAuditTarget({ id, clusterId, clusterName, datacenter, snapshotId }: SubjectRow) {
  const label = `${datacenter} in ${clusterName} from ${snapshotId}`;
  return { id, label, scopes: [{ clusterId, datacenter }], snapshotId };
}
