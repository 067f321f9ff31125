"use client";

import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { ApprovalRail, type ApprovalRole } from "#app/_ui/restores/approval-rail.tsx";
import type { ApprovalRequest, PartialRestoreDetail } from "#core/restore/partial/contract.ts";
import { describeDeletions, formatApproveButton } from "../_lib/partial-restore-text.ts";
import { approvePartialRestore, declinePartialRestore } from "../actions.ts";

type Props = { row: PartialRestoreDetail; request: ApprovalRequest; id: string; viewerRole: ApprovalRole };

/** The side panel of a plan whose request is still undecided. */
export function PlanApproval({ row, request, id, viewerRole }: Props) {
  const name = formatDatacenterLabel(row);
  const isExpired = request.state === "expired";
  return (
    <ApprovalRail
      viewerRole={viewerRole}
      name={name}
      requester={request.byName}
      sourceRoleText={viewerRole === "decliner" ? "The approver needs the role for the snapshot, too." : null}
      expiresAt={row.valuesKeptUntil}
      isExpired={isExpired}
      facts={isExpired ? [] : [{ label: "ACL token", value: "The cluster's saved token" }]}
      approveText={formatApproveButton(row)}
      consequences={`Approving writes to ${name} at once. ${describeDeletions(row)} You can undo the restore afterwards.`}
      onApprove={() => approvePartialRestore({ id })}
      onDecline={(reason) => declinePartialRestore({ id, reason })}
      onWithdraw={() => declinePartialRestore({ id })}
    >
      {isExpired && <p className="t2">The plan has expired, so nobody can approve it. Create a new plan.</p>}
      {request.whyText !== null && <p className="t2">{request.whyText}</p>}
    </ApprovalRail>
  );
}
