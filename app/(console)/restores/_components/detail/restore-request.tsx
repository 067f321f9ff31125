"use client";
import { useQuery } from "@tanstack/react-query";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { Fold } from "#app/_ui/layout/fold.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ApprovalRail } from "#app/_ui/restores/approval-rail.tsx";
import { describeForeignSource, formatForeignSourceSuffix } from "#app/_ui/restores/foreign-source.ts";
import { RestoreRequesterPanel } from "#app/_ui/restores/request-panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { formatRestorePoint } from "#app/_ui/restores/restore-text.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { Ago, useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { RestoreDetail, TokenPlan } from "#core/restore/full/contract.ts";
import { approveRestore, cancelRestore, declineRestore } from "../../actions.ts";
import { preflightQuery } from "../../queries.ts";
import { UsedPreflight } from "../preflight/used-preflight.tsx";
import { NoRollbackNote } from "../rollback/rollback-offer.tsx";
import { RestoreFactsPanel } from "./restore-facts.tsx";

const tokenPlanTexts: Record<TokenPlan, (cluster: string) => string> = {
  source: (cluster) =>
    `The copy also saves the source's ACL token as the token of ${cluster}, so that its backups go on.`,
  entered: (cluster) =>
    `The copy also saves the ACL token that was entered for it as the token of ${cluster}.`,
  none: (cluster) =>
    `The copy saves no ACL token for ${cluster}. Its snapshots may fail until someone replaces the token.`,
  dropped: (cluster) =>
    `Snapkeep was restarted, which dropped any choice to save the source's ACL token for ${cluster}. Its snapshots may fail until an administrator saves that token on this page.`,
};

/** A full restore that waits for approval: who wants it, why, and what it does. */
export function RestoreRequestView({ row }: { row: RestoreDetail }) {
  const { id, byName, approval } = row;
  const name = formatDatacenterLabel(row);
  const time = formatRestorePoint(row.snapshotTakenAt, useTimeFormatters());
  const { allowed } = useCan("restore.approve", row);
  const preflight = useQuery({ ...preflightQuery(row.preflightId ?? ""), enabled: row.preflightId !== null });
  const isOwn = approval?.isOwn === true;
  const deciderRole = approval?.mayApprove === true ? "approver" : "decliner";
  return (
    <>
      <PageHead
        title={`Restore ${name}`}
        badge={<StateBadge state="waiting" size="lg" />}
        sub={`Snapshot from ${time}${formatForeignSourceSuffix(row.origin)}`}
      />
      <div className={layout.grid}>
        <div className={layout.column}>
          <RestoreRequesterPanel
            byName={byName}
            isOwn={isOwn}
            action="requested this restore"
            at={row.startedAt}
            reason={row.reason}
          />
          <NoRollbackNote row={row} />
          {row.preflightId !== null && (
            <UsedPreflight
              preflightId={row.preflightId}
              name={name}
              acceptance={{ byName, names: row.accepted }}
            />
          )}
        </div>
        <ApprovalRail
          viewerRole={!allowed ? "reader" : isOwn ? "requester" : deciderRole}
          name={name}
          requester={byName}
          isImpactLoading={preflight.isLoading}
          sourceRoleText={approval?.sourceRoleText}
          expiresAt={approval?.expiresAt ?? null}
          approveText={
            row.isCopy
              ? `Approve: replace ${name} with ${describeForeignSource(row.origin)}`
              : `Approve: restore ${name} to ${time}`
          }
          consequences={`Approving starts the restore at once. It replaces all data in ${name}.`}
          onApprove={() => approveRestore({ id })}
          onDecline={(reason) => declineRestore({ id, reason })}
          onWithdraw={() => cancelRestore({ id })}
        >
          <p className="t2">
            Approval is required for every full restore of {name}. Nothing has been sent to Consul.
          </p>
          <Note tone="warn" title="Later writes will also be lost.">
            The impact is from before the request (<Ago at={row.startedAt} suffix=" ago" />
            ), and doesn't list them.
          </Note>
          {row.tokenPlan !== null && (
            <Note tone={row.tokenPlan === "source" || row.tokenPlan === "entered" ? "idle" : "warn"}>
              {tokenPlanTexts[row.tokenPlan](row.clusterName)}
            </Note>
          )}
        </ApprovalRail>
      </div>
      <Fold title="Details" look="section">
        <div className={layout.grid}>
          <RestoreFactsPanel row={row} />
        </div>
      </Fold>
    </>
  );
}
