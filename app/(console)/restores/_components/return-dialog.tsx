"use client";

import { useRouter } from "next/navigation";
import { useState } from "react";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { useAction } from "#app/_client/use-action.ts";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { pointInTime } from "#app/_ui/restores/restore-words.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { useTimes } from "#app/_ui/text/time.tsx";
import { allOf, countOf } from "#core/kernel/words.ts";
import type { Preflight, RestoreDetail } from "#core/restore/full/contract.ts";
import { emptyDraft, missingInDraft, toReturnInput } from "../_lib/confirm-draft.ts";
import { returnToSafety } from "../actions.ts";
import { ActFields, SafetyField } from "./act-fields.tsx";
import { ImpactPanel } from "./impact-panel.tsx";
import { RejectedTokenNote } from "./rejected-token-note.tsx";
import { useReview } from "./use-review.ts";

type Props = {
  row: RestoreDetail;
  snapshotId: string;
  takenAt: string;
  opened: boolean;
  onClose: () => void;
};

export function ReturnDialog({ row, snapshotId, takenAt, ...common }: Props) {
  const times = useTimes();
  const router = useRouter();
  const [draft, setDraft] = useState(emptyDraft);
  const act = useAction(returnToSafety, ({ id }) => {
    common.onClose();
    router.push(`/restores/${id}`);
  });
  const check = useRollbackPreflight(snapshotId);
  const name = datacenterLabel(row);
  const point = pointInTime(takenAt, times);
  return (
    <ActionDialog
      {...common}
      danger
      title={`Roll back ${name} to the safety snapshot`}
      size={720}
      act={act}
      verb={`Roll back ${name} to ${point}`}
      failed="Could not start the rollback."
      blocked={crashOf(check) ?? missingInDraft(draft, name) ?? waitWords(check)}
      onAct={() => act.mutate(toReturnInput(row.id, draft))}
    >
      <Note tone="bad" title={`All data in ${name} will be reset to ${point}.`}>
        You lose everything written since then, including the data from this restore.
        <div role="status">
          <b>{summaryOf(check)}</b>
        </div>
      </Note>
      <RejectedTokenNote row={row} />
      <SafetyField
        draft={draft}
        onChange={setDraft}
        name={name}
        lastBytes={row.safetySnapshot?.archiveBytes ?? null}
        lastMs={null}
        without={row.withoutSafety}
      />
      <ActFields draft={draft} onChange={setDraft} name={name} blocked={false} />
      {check.preflight?.lines.some((line) => line.name === "token" && line.result === "warning") && (
        <p className="fs12 t3">
          After the rollback, Snapkeep switches back to its previous ACL token, where needed and permitted.
        </p>
      )}
      <Impact {...check} name={name} />
    </ActionDialog>
  );
}

type RollbackCheck = { preflight: Preflight | undefined; problem: string | null };

/** Runs a preflight of the safety snapshot. A rollback can be urgent, so it is also possible if this one fails. */
function useRollbackPreflight(snapshotId: string): RollbackCheck {
  const [preflightId, setPreflightId] = useState<string | null>(null);
  const { preflight, can, error, startError } = useReview({
    snapshotId,
    preflightId,
    onPreflight: (_, id) => setPreflightId(id),
  });
  const isWithout = preflight !== undefined && preflight.state !== "running" && preflight.impact === null;
  const first = preflight?.lines.find(({ name, result }) => result === "block" || name === "impact");
  const problem = isWithout ? (preflight.failureText ?? first?.detail ?? "") : (error ?? startError)?.message;
  return { preflight, problem: problem ?? (can.allowed ? null : "") };
}

/** A rollback repeats the quick checks, but only this preflight has tried a snapshot. */
const crashOf = ({ preflight }: RollbackCheck): string | undefined =>
  preflight?.lines.find(({ name, result }) => name === "impact" && result === "block")?.title;

/** The preflight names the tokens that become valid again, and finds a leader that the rollback would crash. */
const waitWords = ({ preflight, problem }: RollbackCheck): string | null =>
  problem === null && (preflight?.state ?? "running") === "running"
    ? "Wait until the impact has been checked"
    : null;

/** One line above the fields, so that they don't move when the result arrives. */
function summaryOf({ preflight, problem }: RollbackCheck): string {
  const total = preflight?.impact?.total;
  if (total === undefined) return problem === null ? "Checking the impact…" : "The impact is unknown.";
  const effects = Object.entries({
    removes: total.disappears,
    reverts: total.reverts,
    restores: total.comesBack,
  })
    .filter(([, count]) => count > 0)
    .map(([verb, count]) => `${verb} ${countOf(count, "record")}`);
  return `The rollback ${effects.length === 0 ? "changes no records" : allOf(effects)}.`;
}

function Impact({ preflight, problem, name }: RollbackCheck & { name: string }) {
  if (problem !== null)
    return (
      <Note tone="warn" title="Could not compare with the live data.">
        {problem}
      </Note>
    );
  // The note at the top already says that later writes are lost.
  const warnings = preflight?.lines.filter(({ name, result }) => result !== "pass" && name !== "age") ?? [];
  return (
    <>
      {warnings.map(({ name, result, title, detail, todo }) => (
        <Note key={name} tone={result === "block" ? "bad" : "warn"} title={`${title}.`}>
          {detail} <b>{todo}</b>
        </Note>
      ))}
      <ImpactPanel preflight={preflight} name={name} />
    </>
  );
}
