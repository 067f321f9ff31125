"use client";

import { Button } from "@mantine/core";
import { useTimeout } from "@mantine/hooks";
import { useRouter } from "next/navigation";
import { useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { formatRestorePoint } from "#app/_ui/restores/restore-text.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { formatAndList, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { PreflightView, RestoreDetail } from "#core/restore/full/contract.ts";
import { buildNewRestoreHref } from "#core/restore/full/names.ts";
import {
  describeMissingRestoreInput,
  emptyConfirmationDraft,
  type RestoreConfirmationDraft,
  toRollbackInput,
} from "../../_lib/confirm-draft.ts";
import {
  estimateSafetySnapshotBytes,
  hasTokenBlocker,
  needsUserDecision,
} from "../../_lib/preflight-text.ts";
import { returnToSafety } from "../../actions.ts";
import { ImpactPanel } from "../impact/impact-panel.tsx";
import { RestoreConfirmationFields, SafetySnapshotField } from "../review/restore-confirmation-fields.tsx";
import { useRestoreReview } from "../review/use-review.ts";
import { RejectedTokenNote } from "../tokens/rejected-token-note.tsx";
import { SaveTokenCheckbox } from "../tokens/save-token-checkbox.tsx";
import { useClusterForTokenChange } from "../tokens/use-token-cluster.ts";
import { RevokedTokensNote, useRevokedTokens } from "./revoked-tokens.tsx";

type Props = DialogProps & {
  row: RestoreDetail;
  snapshotId: string;
  takenAt: string;
  /** The reason of an earlier attempt. */
  reason?: string;
};

export function RollbackDialog({ row, snapshotId, takenAt, reason = "", ...common }: Props) {
  const times = useTimeFormatters();
  const router = useRouter();
  const [draft, setDraft] = useState({ ...emptyConfirmationDraft, reason });
  const rollBack = useActionAndRefresh(returnToSafety, ({ id }) => {
    common.onClose();
    router.push(`/restores/${id}`);
  });
  const check = useRollbackPreflight(snapshotId);
  const revokedTokens = useRevokedTokens(row.id);
  function checkAgain(): void {
    check.rerunPreflight(draft.token.trim());
    revokedTokens.check(draft.token.trim());
  }
  const blockers = check.preflight?.lines.filter(({ result }) => result === "block") ?? [];
  const lacksToken = row.openRepairs?.isTokenRejected === true && draft.token.trim() === "";
  const { maySaveToken } = useClusterForTokenChange(row.clusterId);
  const tokenWarning = check.preflight?.lines.find(
    ({ name, result }) => name === "token" && result === "warning",
  );
  // On new servers, the safety snapshot was taken with a bootstrap token that Snapkeep didn't save.
  const needsTokenAfter = tokenWarning?.hasPreviousToken === false;
  const hasTokenAfter = draft.tokenAfter.trim() !== "";
  const name = formatDatacenterLabel(row);
  const point = formatRestorePoint(takenAt, times);
  return (
    <ActionDialog
      {...common}
      danger
      title={`Roll back ${name} to the safety snapshot`}
      size={720}
      act={rollBack}
      verb={`Roll back ${name} to ${point}`}
      failed="Could not start the rollback."
      blocked={
        blockers[0]?.title ??
        (needsTokenAfter && !hasTokenAfter ? "Enter a token from the safety snapshot" : null) ??
        (revokedTokens.warning !== null && !revokedTokens.isAccepted
          ? "Confirm the warning about deleted tokens"
          : null) ??
        describeMissingRestoreInput(draft, name) ??
        explainPreflightWait(check, draft)
      }
      onAct={() =>
        rollBack.mutate(
          {
            ...toRollbackInput(row.id, { ...draft, savesToken: draft.savesToken && maySaveToken }),
            accepted: revokedTokens.isAccepted ? ["deleted_tokens"] : [],
            deletedTokenIds: revokedTokens.acceptedIds,
          },
          // A token can have been deleted since the dialog was opened.
          { onError: () => revokedTokens.check(draft.token.trim()) },
        )
      }
    >
      <Note tone="bad" title={`All data in ${name} will be reset to ${point}.`}>
        You lose everything written since then, including the data from this restore.
        <div role="status">
          <b>{summarizeRollbackImpact(check)}</b>
        </div>
      </Note>
      {lacksToken && <RejectedTokenNote row={row} />}
      {blockers
        .filter((line) => !(lacksToken && line.name === "token"))
        .map((line) => (
          <Note
            key={line.name}
            tone="bad"
            title={`${line.title}.`}
            action={
              <Button size="xs" onClick={checkAgain}>
                Run again
              </Button>
            }
          >
            {ensureFullStop(line.detail)} <b>{line.todo}</b>
          </Note>
        ))}
      {needsTokenAfter && (
        <Note tone="warn" title="Snapkeep has no ACL token that works after the rollback.">
          Enter one from the safety snapshot as the token after the restore. On new servers, that is their
          bootstrap token.
        </Note>
      )}
      {blockers.length === 0 && <RevokedTokensNote {...revokedTokens} />}
      <SafetySnapshotField
        draft={draft}
        onChange={setDraft}
        name={name}
        lastBytes={estimateSafetySnapshotBytes(check.preflight)}
        lastMs={null}
        without={row.withoutSafety}
      />
      <RestoreConfirmationFields
        draft={draft}
        onChange={setDraft}
        name={name}
        blocked={false}
        dc={row}
        isTokenInDoubt={tokenWarning !== undefined || check.problem !== null}
        needsToken={lacksToken || needsTokenAfter || hasTokenBlocker(check.preflight)}
        checkAgain={checkAgain}
      />
      {hasTokenAfter && (
        <SaveTokenCheckbox
          clusterId={row.clusterId}
          isOn={draft.savesToken}
          onChange={(savesToken) => setDraft({ ...draft, savesToken })}
        />
      )}
      {tokenWarning !== undefined && (
        <TokenAfterRollback
          row={row}
          isSavedToken={draft.token.trim() === ""}
          hasPreviousToken={tokenWarning.hasPreviousToken === true}
        />
      )}
      {blockers.length === 0 && <Impact {...check} name={name} hasTokenCheck={revokedTokens.isKnown} />}
      {rollBack.isError && check.preflight?.target.needsApproval && (
        <Link className="link" href={buildNewRestoreHref({ ...row, snapshotId })}>
          Request a restore of the safety snapshot…
        </Link>
      )}
    </ActionDialog>
  );
}

type TokenAfterProps = {
  row: RestoreDetail;
  /** The token that stops working is the cluster's, and not one that was entered for the rollback. */
  isSavedToken: boolean;
  hasPreviousToken: boolean;
};

function TokenAfterRollback({ row, isSavedToken, hasPreviousToken }: TokenAfterProps) {
  const { whyNot } = useClusterForTokenChange(row.clusterId);
  if (whyNot === null)
    return (
      hasPreviousToken && (
        <p className="fs12 t3">
          After the rollback, Snapkeep switches back to its previous ACL token, where needed.
        </p>
      )
    );
  if (!isSavedToken) return null;
  return (
    <Note tone="warn" title="This rollback can't switch Snapkeep's ACL token back.">
      Snapshots of {formatDatacenterLabel(row)} may fail until the token is replaced. {whyNot}
    </Note>
  );
}

/**
 * A rollback can be urgent, so a preflight that fails or hangs doesn't block it. Without a safety snapshot, it does wait:
 * then only the preflight finds a leader that the rollback would crash.
 */
const explainPreflightWait = (
  { isRunning, isOverdue }: RollbackCheck,
  { safety }: RestoreConfirmationDraft,
): string | null => (isRunning && !(isOverdue && safety) ? "Wait until the impact has been checked" : null);

/** One line above the fields, so that they don't move when the result arrives. */
function summarizeRollbackImpact({ preflight, problem }: RollbackCheck): string {
  const total = preflight?.impact?.total;
  if (total === undefined) return problem === null ? "Checking the impact…" : "The impact is unknown.";
  const effects = Object.entries({
    removes: total.disappears,
    reverts: total.reverts,
    restores: total.comesBack,
  })
    .filter(([, count]) => count > 0)
    .map(([verb, count]) => `${verb} ${formatCountWithNoun(count, "record")}`);
  return `The rollback ${effects.length === 0 ? "changes no records" : formatAndList(effects)}.`;
}

function Impact({
  preflight,
  problem,
  name,
  hasTokenCheck,
}: RollbackCheck & { name: string; hasTokenCheck: boolean }) {
  if (problem !== null)
    return (
      <Note tone="warn" title="Could not compare with the live data.">
        {problem}
      </Note>
    );
  // The notes at the top already say that later writes are lost, and which deleted tokens matter.
  const shownNames = hasTokenCheck ? ["age", "deleted_tokens"] : ["age"];
  const warnings =
    preflight?.lines.filter((line) => needsUserDecision(line) && !shownNames.includes(line.name)) ?? [];
  return (
    <>
      {warnings.map(({ name, title, detail, todo }) => (
        <Note key={name} tone="warn" title={`${title}.`}>
          {detail} <b>{todo}</b>
        </Note>
      ))}
      <ImpactPanel
        preflight={preflight}
        name={name}
        takenAt={preflight?.snapshot.takenAt ?? null}
        isStarting
      />
    </>
  );
}

type RollbackCheck = {
  preflight: PreflightView | undefined;
  /** Why the impact is unknown. null: it is known, or still being checked. */
  problem: string | null;
  isRunning: boolean;
  /** The preflight has been running for longer than a rollback should wait. */
  isOverdue: boolean;
  rerunPreflight: (token: string) => void;
};

const waitMs = 30_000;

/** Runs a preflight of the safety snapshot. */
function useRollbackPreflight(snapshotId: string): RollbackCheck {
  const [preflightId, setPreflightId] = useState<string | null>(null);
  const [isOverdue, setOverdue] = useState(false);
  const timer = useTimeout(() => setOverdue(true), waitMs, { autoInvoke: true });
  const review = useRestoreReview({ snapshotId, preflightId, onPreflight: (_, id) => setPreflightId(id) });
  // The result of the previous run may be for another token.
  const preflight = review.starting || review.startError !== null ? undefined : review.preflight;
  const hasEnded = preflight !== undefined && preflight.state !== "running";
  const failure =
    hasEnded && preflight.impact === null
      ? (preflight.failureText ?? preflight.lines.find(({ name }) => name === "impact")?.detail ?? "")
      : (review.error ?? review.startError)?.message;
  const problem = failure ?? (review.can.allowed ? null : "");
  function rerunPreflight(token: string): void {
    setOverdue(false);
    timer.clear();
    timer.start();
    review.runPreflight(undefined, token);
  }
  return { preflight, problem, isRunning: problem === null && !hasEnded, isOverdue, rerunPreflight };
}
