import type { Tx } from "#core/engine/db/index.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import type { Origin } from "./contract.ts";
import { describeOriginSource } from "./names.ts";

type Transfer = {
  kind: "Restore" | "Partial restore";
  row: { id: string; snapshotId: string; clusterName: string; datacenter: string; byName: string };
  origin: Origin | null;
  subject: AuditSubject;
};

/** A stored text always names the cluster, because more clusters can be added later. */
export const formatStoredLabel = createDatacenterLabeler([], true);

/** Records in the source's part of the audit log that its data, with any secrets in it, went to another datacenter. */
export async function writeAuditEntryForSource(
  audit: AuditService,
  { kind, row, origin, subject }: Transfer,
  tx?: Tx,
): Promise<void> {
  if (origin?.source?.clusterId == null) return;
  const label = `${describeOriginSource(origin, formatStoredLabel)} to ${formatStoredLabel(row)}`;
  // Without a snapshot ID, the entry stays out of the snapshot's activity, whose readers may only see one of the two.
  const target = { id: row.id, label, scopes: [origin.source] };
  const detail = `${kind} ${row.id} of snapshot ${row.snapshotId}, requested by ${row.byName}.`;
  await audit.write({ ...subject, action: "restore.send", target }, "ok", detail, tx);
}
