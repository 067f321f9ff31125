"use client";

import { Button } from "@mantine/core";
import { IconCheck } from "@tabler/icons-react";
import { lazy } from "react";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { useAction } from "#app/_client/use-action.ts";
import { useCan } from "#app/_client/use-viewer.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Facts } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { foreignSource, withDataFrom } from "#app/_ui/restores/foreign-source.ts";
import { timeLeft } from "#app/_ui/restores/job-words.ts";
import layout from "#app/_ui/restores/restore-page.module.css";
import { pointInTime } from "#app/_ui/restores/restore-words.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { Time, useNow, useTimes } from "#app/_ui/text/time.tsx";
import type { RestoreDetail, TokenPlan } from "#core/restore/full/contract.ts";
import { approveRestore } from "../actions.ts";

const DeclineDialog = lazy(() =>
  import("./decline-dialog.tsx").then((module) => ({ default: module.DeclineDialog })),
);

type Approval = NonNullable<RestoreDetail["approval"]>;
const badges = {
  waiting: { state: "waiting", word: "Waiting" },
  approved: { state: "ok", word: "Approved" },
  declined: { state: "declined", word: "Declined" },
  expired: { state: "expired", word: "Expired" },
} as const;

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

/** The approver's buttons and decision, with the details of the request. */
export function ApprovalPanel({ row }: { row: RestoreDetail }) {
  const { approval } = row;
  if (approval === null) return null;
  return (
    <Panel aria-label="Approval">
      <PanelHeader title="Approval" actions={<StateBadge {...badges[approval.state]} />} />
      {approval.state === "waiting" ? (
        <Waiting row={row} approval={approval} />
      ) : (
        <Facts
          className={layout.facts}
          facts={[
            { label: "By", value: approval.byName ?? "Nobody" },
            { label: "Time", value: <Time at={approval.at ?? approval.expiresAt} /> },
          ]}
        />
      )}
    </Panel>
  );
}

function Waiting({ row, approval }: { row: RestoreDetail; approval: Approval }) {
  const now = useNow(10_000);
  const times = useTimes();
  const dialog = useDialog<string>();
  const approve = useAction(approveRestore);
  const may = useCan("restore.approve", row);
  const whyNot = approval.mayApprove ? null : (approval.whyNot ?? "Someone else must approve");
  const left = timeLeft(approval.expiresAt, now);
  return (
    <div className={layout.confirm}>
      <p className="t2">
        {row.byName} requested a restore of {datacenterLabel(row)} to{" "}
        {pointInTime(row.snapshotTakenAt, times)}
        {withDataFrom(row.origin)}. It starts as soon as someone else approves it
        {left === "" ? "" : ` (${left})`}.
      </p>
      {row.tokenPlan !== null && (
        <Note tone={row.tokenPlan === "source" || row.tokenPlan === "entered" ? "idle" : "warn"}>
          {tokenPlanTexts[row.tokenPlan](row.clusterName)}
        </Note>
      )}
      <GuardedButton
        permission="restore.approve"
        scopes={[row]}
        reason={whyNot}
        fullWidth
        variant="danger"
        leftSection={<IconCheck aria-hidden />}
        loading={approve.isPending}
        onClick={() => approve.mutate({ id: row.id })}
      >
        {row.isCopy
          ? `Approve: replace ${datacenterLabel(row)} with ${foreignSource(row.origin)}`
          : `Approve: restore ${datacenterLabel(row)} to ${pointInTime(row.snapshotTakenAt, times)}`}
      </GuardedButton>
      {may.allowed && whyNot === null ? (
        <Button fullWidth onClick={() => dialog.open(row.id)}>
          Decline…
        </Button>
      ) : (
        <span className="fs12 t3">{may.allowed ? whyNot : may.reason}</span>
      )}
      {approve.isError && <ErrorNote title="Could not approve the restore." error={approve.error} />}
      <DialogSlot dialog={dialog}>{(common) => <DeclineDialog row={row} {...common} />}</DialogSlot>
    </div>
  );
}
