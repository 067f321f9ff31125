"use client";

import { IconPlayerStop } from "@tabler/icons-react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Phases } from "#app/_ui/status/phases.tsx";
import { Ago } from "#app/_ui/text/time.tsx";
import type { DrillRow } from "#core/restore/drills/contract.ts";
import { drillPhaseLabels, listDrillPhases } from "../_lib/drill-text.ts";
import { cancelDrill } from "../actions.ts";

/** The progress of a drill, the same for every user. */
export function DrillSteps({ row }: { row: DrillRow }) {
  const cancel = useActionAndRefresh(() => cancelDrill({ id: row.id }));
  return (
    <div className="stack gap12">
      <Phases phases={listDrillPhases(row.phase)} />
      <div className="row between">
        <span className="t3 fs12">
          Started by {row.byName} <Ago at={row.startedAt} suffix=" ago" />
        </span>
        {row.cancellable && (
          <GuardedButton
            permission="drill.run"
            scopes={[row]}
            size="xs"
            leftSection={<IconPlayerStop size={14} aria-hidden />}
            loading={cancel.isPending}
            onClick={() => cancel.mutate()}
          >
            Cancel drill
          </GuardedButton>
        )}
      </div>
      <ErrorNote title="Could not cancel the drill." error={cancel.error} />
      <p className="sr-only" role="status" aria-live="polite">
        {drillPhaseLabels[row.phase]}
      </p>
    </div>
  );
}
