"use client";

import { Button } from "@mantine/core";
import { IconArrowBackUp } from "@tabler/icons-react";
import { useSearchParams } from "next/navigation";
import { useEffect, useRef, useState } from "react";
import type { ActionResult } from "#app/_client/server-actions/action-result.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { OneOffTokenField } from "#app/_ui/controls/one-off-token-field.tsx";
import { PlainCheckbox } from "#app/_ui/controls/plain-checkbox.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ReasonField, validateReason } from "#app/_ui/restores/reason-field.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { restoreReasonCharsMax } from "#core/restore/full/names.ts";
import type { PartialRestoreDetail } from "#core/restore/partial/contract.ts";
import { countWrites } from "#core/restore/partial/names.ts";
import { describeDeletions, formatPartialRestoreButton } from "../_lib/partial-restore-text.ts";
import { applyPartialRestore, requestPartialRestore } from "../actions.ts";

type Props = { row: PartialRestoreDetail; token: string; onTokenChange: (token: string) => void };

/** The last step. Not a form on purpose: Enter never writes to a datacenter. */
export function PartialRestoreRail({ row, token, onTokenChange }: Props) {
  const suggested = useSearchParams().get("reason") ?? "";
  const [reason, setReason] = useState(suggested.slice(0, restoreReasonCharsMax));
  const [accepted, setAccepted] = useState<string[]>([]);
  const toggleWarningAccepted = (name: string) =>
    setAccepted(accepted.includes(name) ? accepted.filter((other) => other !== name) : [...accepted, name]);
  const needsApproval = row.approvalText !== null;
  const apply = useActionAndRefresh((isRequest: boolean): Promise<ActionResult<unknown>> => {
    const input = { id: row.id, reason: reason.trim(), accepted, strict: true };
    return isRequest
      ? requestPartialRestore(input)
      : applyPartialRestore({ ...input, token: token || undefined });
  });
  const missing = explainApplyBlocker(row, reason, accepted);
  const reasonField = useRef<HTMLTextAreaElement>(null);
  const { allowed } = useCan("restore.run", row);
  useEffect(() => {
    // The plan can become ready while the user types elsewhere. Scrolling would hide its warnings.
    if (allowed && !document.activeElement?.closest('input, textarea, [role="dialog"]'))
      reasonField.current?.focus({ preventScroll: true });
  }, [allowed]);
  return (
    <Panel aria-label="Confirm" className={layout.rail}>
      <PanelHeader title="Confirm" />
      <div className={layout.confirm}>
        {row.warnings.map(({ name, accept }) => (
          <PlainCheckbox
            key={name}
            checked={accepted.includes(name)}
            onToggle={() => toggleWarningAccepted(name)}
          >
            {accept}
          </PlainCheckbox>
        ))}
        <ReasonField ref={reasonField} disabled={!row.canApply} value={reason} onChange={setReason} />
        {needsApproval ? (
          <Note tone="warn" title="Requires approval.">
            {row.approvalText} The plan is applied with the cluster's saved token.
          </Note>
        ) : (
          countWrites(row.counts) > 0 && (
            <OneOffTokenField dc={row} value={token} onChange={onTokenChange} purpose="this restore" />
          )
        )}
        <ErrorNote
          title={apply.variables ? "Could not request approval." : "Could not start the restore."}
          error={apply.error}
        />
        <div className={layout.submit}>
          <GuardedButton
            permission="restore.run"
            scopes={[row]}
            reason={missing}
            fullWidth
            size="md"
            variant="danger"
            leftSection={<IconArrowBackUp aria-hidden />}
            loading={apply.isPending}
            onClick={() => apply.mutate(needsApproval)}
          >
            {needsApproval ? "Request approval" : formatPartialRestoreButton(row)}
          </GuardedButton>
          <div className="row">
            <span className="fs12 t3 grow" role="status">
              {missing ?? ""}
            </span>
            <Button size="xs" variant="ghost" component={Link} href={`/snapshots/${row.snapshotId}`}>
              Back to the snapshot
            </Button>
          </div>
        </div>
        <p className="fs12 t3">{describeDeletions(row)} You can undo the restore afterwards.</p>
      </div>
    </Panel>
  );
}

function explainApplyBlocker(
  row: PartialRestoreDetail,
  reason: string,
  accepted: readonly string[],
): string | null {
  if (countWrites(row.counts) === 0) return "Nothing to restore";
  if (!row.canApply) return "This plan has expired. Create a new plan";
  if (accepted.length < row.warnings.length) return "Accept the warnings";
  return validateReason(reason);
}
