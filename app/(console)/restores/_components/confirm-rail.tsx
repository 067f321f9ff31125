"use client";

import { IconUsers } from "@tabler/icons-react";
import { useRouter } from "next/navigation";
import { useState } from "react";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { useAction } from "#app/_client/use-action.ts";
import { PlainCheckbox } from "#app/_ui/controls/plain-checkbox.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { formatDuration } from "#app/_ui/text/format.ts";
import { useNow } from "#app/_ui/text/time.tsx";
import { useProof } from "#app/(console)/drills/index.ts";
import type { Preflight } from "#core/restore/full/contract.ts";
import {
  type ActDraft,
  blockedBy,
  missingInDraft,
  type Ticks,
  tickedOf,
  toggled,
  toStartInput,
  unticked,
} from "../_lib/confirm-draft.ts";
import { requestRestore, startRestore } from "../actions.ts";
import { ActFields, SafetyField } from "./act-fields.tsx";
import { RestoreButtons } from "./restore-buttons.tsx";
import classes from "./restores.module.css";
import type { ReviewState } from "./use-review.ts";

type Props = {
  review: ReviewState;
  facts: { id: string; takenAt: string };
  draft: ActDraft;
  onChange: (draft: ActDraft) => void;
};

/** The last step. Not a form, so that Enter can't start a restore. The focus starts on the Back button. */
export function ConfirmRail({ review, facts, draft, onChange }: Props) {
  const [ticks, setTicks] = useState<Ticks>({ preflightId: "", names: [] });
  const { preflight } = review;
  const name = review.target === null ? "" : datacenterLabel(review.target);
  const asks = preflight?.target.needsApproval ?? false;
  const start = useStart(asks);
  const missing = useMissing(review, draft, ticks, name);
  const isBlocked = preflight?.lines.some((line) => line.result === "block") ?? false;
  const since = review.can.allowed ? preflight?.startedAt : undefined;
  const proof = useProof(review.snapshot, since, () => review.run(undefined, draft.token.trim()));
  return (
    <Panel aria-label="Confirm">
      <PanelHeader title="Confirm" />
      <div className={layout.confirm}>
        <SafetyField
          draft={draft}
          onChange={onChange}
          name={name === "" ? "the datacenter" : name}
          lastBytes={preflight?.target.lastSnapshotBytes ?? null}
          lastMs={preflight?.target.lastSnapshotMs ?? null}
          without={preflight?.target.withoutSafety}
        />
        <hr />
        {preflight !== undefined && <Warnings preflight={preflight} ticks={ticks} onTicks={setTicks} />}
        {asks && <ApprovalNeeded />}
        <ActFields draft={draft} onChange={onChange} name={name} blocked={isBlocked} />
        {start.isError && (
          <ErrorNote
            title={asks ? "Could not request approval." : "Could not start the restore."}
            error={start.error}
          />
        )}
        <RestoreButtons
          facts={facts}
          name={name}
          asks={asks}
          isBlocked={isBlocked}
          missing={missing}
          pending={start.isPending}
          proof={proof}
          onRestore={() => preflight !== undefined && start.mutate(toStartInput(preflight, draft))}
        />
        <p className="fs12 t3">
          {isBlocked
            ? "Blockers can't be overridden. Fix the cause, then run the checks again."
            : `${expected(preflight, draft.safety)}Reads may fail for a few seconds while Consul applies the snapshot. You can cancel until the first byte is sent.`}
        </p>
      </div>
    </Panel>
  );
}

/** Expected duration from the last restore of this datacenter; empty if there was none. */
function expected(preflight: Preflight | undefined, withSafety: boolean): string {
  const { expectedMs = null, lastSnapshotMs = null } = preflight?.target ?? {};
  if (expectedMs === null) return "";
  const ms = expectedMs + (withSafety ? (lastSnapshotMs ?? 0) : 0);
  return `Estimated time: ${formatDuration(Math.max(1_000, ms))}. `;
}

function useMissing(review: ReviewState, draft: ActDraft, ticks: Ticks, name: string): string | null {
  const now = useNow(10_000);
  const { can, preflight } = review;
  if (!can.allowed) return can.reason;
  if (review.target === null) return "Select a target first";
  const blocked = blockedBy(preflight, now);
  if (blocked !== null || preflight === undefined) return blocked;
  return unticked(preflight, ticks) ?? missingInDraft(draft, name);
}

/** Sends a request if the policy needs an approval. The restore starts when it is approved. */
function useStart(asks: boolean) {
  const router = useRouter();
  return useAction(asks ? requestRestore : startRestore, ({ id }) => router.push(`/restores/${id}`));
}

type WarningsProps = { preflight: Preflight; ticks: Ticks; onTicks: (ticks: Ticks) => void };

function Warnings({ preflight, ticks, onTicks }: WarningsProps) {
  const warnings = preflight.lines.filter((line) => line.result === "warning");
  const ticked = tickedOf(ticks, preflight.id);
  if (warnings.length === 0) return null;
  return (
    <fieldset className={classes.warnings}>
      <legend className="sr-only">Warnings to accept</legend>
      {warnings.map((line) => (
        <PlainCheckbox
          key={line.name}
          checked={ticked.includes(line.name)}
          onToggle={(event) => onTicks(toggled(ticks, preflight.id, line.name, event.currentTarget.checked))}
        >
          {line.accept === "" ? line.title : line.accept}
        </PlainCheckbox>
      ))}
    </fieldset>
  );
}

function ApprovalNeeded() {
  return (
    <div className="row" style={{ gap: 10, alignItems: "flex-start" }}>
      <IconUsers size={16} className="c-warn" aria-hidden style={{ flex: "none", marginTop: 2 }} />
      <div>
        Someone else must approve this restore before anything is sent to Consul.
        <div className="fs12 t3">
          The approval applies to this snapshot, target and preflight only. The request expires after one
          hour.
        </div>
      </div>
    </div>
  );
}
