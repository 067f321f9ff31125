"use client";

import { Button } from "@mantine/core";
import { IconCheck, IconLink } from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { ActionResult } from "#app/_client/server-actions/action-result.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { useCopyToClipboard } from "../controls/copy-button.tsx";
import { DialogSlot } from "../dialogs/dialog-slot.tsx";
import { lazyDialog } from "../dialogs/lazy-dialog.tsx";
import { useDialog } from "../dialogs/use-dialog.ts";
import { FactList, type LabeledValue } from "../layout/facts.tsx";
import { Panel, PanelHeader } from "../layout/panel.tsx";
import { ErrorNote } from "../status/error-panel.tsx";
import { Time, useNow } from "../text/time.tsx";
import { formatTimeLeft } from "./job-text.ts";
import layout from "./restore-page.module.css";

const DeclineDialog = lazyDialog(() => import("./decline-dialog.tsx"), "DeclineDialog");

type Result = Promise<ActionResult<unknown>>;
/** `decliner`: has the role for the target, but not for the snapshot. */
export type ApprovalRole = "approver" | "decliner" | "requester" | "reader";
type Props = {
  viewerRole: ApprovalRole;
  /** The datacenter. */
  name: string;
  requester: string;
  /** What an approver needs besides the role for that datacenter. */
  sourceRoleText?: string | null;
  expiresAt: string | null;
  /** An expired request can only be declined or withdrawn. */
  isExpired?: boolean;
  /** Nobody can approve what they haven't seen yet. */
  isImpactLoading?: boolean;
  facts?: readonly LabeledValue[];
  /** Says everything that approving does. */
  approveText: string;
  /** What the approver reads below the buttons. */
  consequences: string;
  onApprove: () => Result;
  onDecline: (reason: string) => Result;
  onWithdraw: () => Result;
  /** Why the restore needs approval. */
  children: ReactNode;
};

/** The decision about a full or partial restore. Nothing in it takes the focus, because approving writes at once. */
export function ApprovalRail(props: Props) {
  const { viewerRole, name, expiresAt, isExpired = false, facts = [], consequences, children } = props;
  const timeLeft = formatTimeLeft(expiresAt, useNow(10_000));
  const expiry = (
    <>
      <Time at={expiresAt} as="short" />
      {timeLeft !== "" && <span className="t3"> · {timeLeft}</span>}
    </>
  );
  return (
    <Panel aria-label="Approval" className={`${layout.rail} ${layout.approval}`}>
      <PanelHeader title="Approval" />
      <div className={layout.confirm}>
        {children}
        <FactList
          align="left"
          facts={[{ label: isExpired ? "Expired" : "Expires", value: expiry }, ...facts]}
        />
        {!isExpired && viewerRole !== "approver" && (
          <p>
            {viewerRole === "requester"
              ? "Someone else must approve it."
              : `A restorer or administrator of ${name} must approve it.`}
            {props.sourceRoleText != null && ` ${props.sourceRoleText}`}
            {viewerRole === "decliner" && " You don't have that role, so you can only decline the request."}
          </p>
        )}
        {viewerRole === "requester" && <RequesterButtons {...props} />}
        {(viewerRole === "approver" || viewerRole === "decliner") && <ApproverButtons {...props} />}
        {!isExpired && viewerRole === "approver" && <p className="fs12 t3">{consequences}</p>}
      </div>
    </Panel>
  );
}

function ApproverButtons(props: Props) {
  const { viewerRole, name, requester, isExpired, approveText, onApprove, onDecline } = props;
  const dialog = useDialog<string>();
  const approve = useActionAndRefresh(onApprove);
  return (
    <div className={layout.submit}>
      <ErrorNote title="Could not approve the restore." error={approve.error} />
      {isExpired !== true && viewerRole === "approver" && (
        <Button
          fullWidth
          size="md"
          variant="danger"
          leftSection={<IconCheck aria-hidden />}
          loading={approve.isPending}
          disabled={props.isImpactLoading === true}
          onClick={() => approve.mutate()}
        >
          {approveText}
        </Button>
      )}
      <Button fullWidth onClick={() => dialog.open(name)}>
        Decline…
      </Button>
      <DialogSlot dialog={dialog}>
        {(common) => <DeclineDialog name={name} requester={requester} onDecline={onDecline} {...common} />}
      </DialogSlot>
    </div>
  );
}

function RequesterButtons({ isExpired, onWithdraw }: Props) {
  const [isCopied, copy] = useCopyToClipboard();
  const withdraw = useActionAndRefresh(onWithdraw);
  return (
    <div className={layout.submit}>
      <ErrorNote title="Could not withdraw the request." error={withdraw.error} />
      {isExpired !== true && (
        <Button
          fullWidth
          leftSection={isCopied ? <IconCheck aria-hidden /> : <IconLink aria-hidden />}
          onClick={() => copy(`${window.location.origin}${window.location.pathname}`)}
        >
          <span aria-live="polite">{isCopied ? "Copied" : "Copy link"}</span>
        </Button>
      )}
      <Button fullWidth loading={withdraw.isPending} onClick={() => withdraw.mutate()}>
        Withdraw request
      </Button>
    </div>
  );
}
