import { parseOpenRepairs, type RestoreRecord } from "#core/restore/full/index.ts";
import { uncheckedRepairsText } from "#core/restore/full/names.ts";
import { findNodeProblemToShowFirst } from "#core/restore/new-servers/names.ts";
import type { AlertContent, AlertFinding, ConditionContext } from "./condition.ts";
import { createLinkAction, formatDatacenterInCluster } from "./condition-text.ts";

function describeRepairAlert(row: RestoreRecord): AlertContent {
  const open = parseOpenRepairs(row);
  const name = formatDatacenterInCluster(row);
  const href = `/restores/${row.id}`;
  if (open?.hasOtherServers)
    return {
      severity: "notice",
      title: `Snapkeep can't check the repairs after the restore of ${name}.`,
      detail: uncheckedRepairsText,
      action: createLinkAction("View", href),
    };
  const nodes = open && findNodeProblemToShowFirst(open);
  const words =
    nodes !== null
      ? { title: `${nodes.title} in the catalog of ${name}.`, detail: nodes.detail }
      : {
          title: `Snapshots of ${name} have been failing since its restore.`,
          detail: "Consul rejects the cluster's saved ACL token, because it isn't in the snapshot.",
        };
  const severity = nodes?.isCritical || open?.isTokenRejected ? "critical" : "warning";
  // The token comes first, because the repair of nodes needs one.
  const repair = open?.staleNodes ? "Repair nodes…" : "View";
  return {
    severity,
    ...words,
    action: createLinkAction(open?.isTokenRejected ? "Replace token…" : repair, href),
  };
}

export async function findRepairAlerts({ sources }: ConditionContext): Promise<AlertFinding[]> {
  return (await sources.restoreStore.listWithOpenRepairs()).map((row) => ({
    ...row,
    content: describeRepairAlert(row),
  }));
}
