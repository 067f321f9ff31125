"use client";

import { useRouter } from "next/navigation";
import { useState } from "react";
import { placeName } from "#app/_client/place-name.ts";
import { useAction } from "#app/_client/use-action.ts";
import { ActionDialog } from "#app/_ui/action-dialog.tsx";
import { Note } from "#app/_ui/note.tsx";
import { pointInTime } from "#app/_ui/restores/restore-words.ts";
import { useNow } from "#app/_ui/time.tsx";
import type { RestoreDetail } from "#core/restore/contract.ts";
import { emptyDraft, missingInDraft, toReturnInput } from "../_lib/confirm-draft.ts";
import { returnToSafety } from "../actions.ts";
import { ActFields, SafetyField } from "./act-fields.tsx";
import { ImpactPanel } from "./impact-panel.tsx";
import { useReview } from "./use-review.ts";

type Props = {
  row: RestoreDetail;
  snapshotId: string;
  takenAt: string;
  opened: boolean;
  onClose: () => void;
};

export function ReturnDialog({ row, snapshotId, takenAt, ...common }: Props) {
  const now = useNow(60_000);
  const router = useRouter();
  const [draft, setDraft] = useState(emptyDraft);
  const act = useAction(returnToSafety, ({ id }) => {
    common.onClose();
    router.push(`/restores/${id}`);
  });
  const name = placeName(row);
  const point = pointInTime(takenAt, now);
  return (
    <ActionDialog
      {...common}
      danger
      title={`Roll back ${name} to the safety snapshot`}
      size={640}
      act={act}
      verb={`Roll back ${name} to ${point}`}
      failed="Could not start the rollback."
      blocked={missingInDraft(draft, name)}
      onAct={() => act.mutate(toReturnInput(row.id, draft))}
    >
      <Note tone="bad" title={`All data in ${name} is reset to ${point}.`}>
        You lose everything written since then, including the data from this restore.
      </Note>
      <RollbackImpact snapshotId={snapshotId} name={name} />
      <SafetyField
        draft={draft}
        onChange={setDraft}
        name={name}
        lastBytes={row.safetySnapshot?.archiveBytes ?? null}
        lastMs={null}
        without={row.withoutSafety}
      />
      <ActFields draft={draft} onChange={setDraft} name={name} blocked={false} />
    </ActionDialog>
  );
}

/** Runs a preflight of the safety snapshot. The rollback doesn't wait for it, because it can be urgent. */
function RollbackImpact({ snapshotId, name }: { snapshotId: string; name: string }) {
  const [preflightId, setPreflightId] = useState<string | null>(null);
  const { preflight, can, error, startError } = useReview({
    snapshotId,
    preflightId,
    onPreflight: (_, id) => setPreflightId(id),
  });
  const isWithout = preflight !== undefined && preflight.state !== "running" && preflight.impact === null;
  const first = preflight?.lines.find(({ name, result }) => result === "block" || name === "impact");
  const problem = isWithout ? (preflight.failureText ?? first?.detail) : (error ?? startError)?.message;
  if (!isWithout && problem === undefined && can.allowed)
    return <ImpactPanel preflight={preflight} name={name} />;
  return (
    <Note tone="warn" title="The impact is unknown.">
      {problem}
    </Note>
  );
}
