"use client";

import { useQuery } from "@tanstack/react-query";
import { isNotFoundError } from "#app/_client/requests/api.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { isRestoreInProgress } from "#app/_client/shared-data/restore-state.ts";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { Fold } from "#app/_ui/layout/fold.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { StepsAfterRestore } from "#app/_ui/restores/next-steps.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { RestoreSkeleton } from "#app/_ui/restores/restore-skeleton.tsx";
import { getRestoreStepNumber, restoreStages } from "#app/_ui/restores/restore-text.ts";
import { LoadError } from "#app/_ui/status/load-error.tsx";
import { Phases } from "#app/_ui/status/phases.tsx";
import { Stepper } from "#app/_ui/status/stepper.tsx";
import { Time, useNow, useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { RestoreDetail as Detail } from "#core/restore/full/contract.ts";
import { countMissingNow } from "../../_lib/result-text.ts";
import { listRestorePhases } from "../../_lib/step-phases.tsx";
import { restoreDetailQuery } from "../../queries.ts";
import { EarlierPreflight } from "../preflight/used-preflight.tsx";
import { AuthMethodsPanel } from "../repairs/auth-methods-panel.tsx";
import { RepairsPanel } from "../repairs/repairs-panel.tsx";
import { NoRollbackNote } from "../rollback/rollback-offer.tsx";
import { ApprovalPanel } from "./approval-panel.tsx";
import { LogPanel } from "./log-panel.tsx";
import { RestoreMonitoringPanel } from "./monitoring-panel.tsx";
import { RecordComparisonPanel } from "./record-comparison-panel.tsx";
import { RemovedNote } from "./removed-note.tsx";
import { RestoreFactsPanel } from "./restore-facts.tsx";
import { RestoreRequestView } from "./restore-request.tsx";
import { RestoreResultPanel } from "./restore-result-panel.tsx";
import { TargetStatePanel } from "./target-state-panel.tsx";

/** A restore in progress or after its end. All state is on the server, so the page can be reloaded. */
export function RestoreDetailView({ id }: { id: string }) {
  const query = useQuery(restoreDetailQuery(id));
  const row = isNotFoundError(query.error) ? undefined : query.data;
  return (
    <>
      <Crumbs
        items={[
          { label: "Restores", href: "/restores" },
          row === undefined
            ? { label: id, mono: true }
            : { label: `${row.returnOf === null ? "Restore" : "Rollback"} of ${formatDatacenterLabel(row)}` },
        ]}
      />
      {row === undefined && !query.isError && <RestoreSkeleton />}
      {row === undefined && query.isError && (
        <LoadError
          what="restore"
          id={id}
          error={query.error}
          onRetry={query.refetch}
          list={{ href: "/restores", words: "All restores" }}
          gone="Check the link. Restores are never deleted."
          goesOn="This doesn't affect the restore if it is running."
        />
      )}
      {row?.state === "waiting" && <RestoreRequestView row={row} />}
      {row !== undefined && row.state !== "waiting" && (
        <>
          <PageHead
            title={`${row.returnOf === null ? "Restore" : "Roll back"} ${formatDatacenterLabel(row)}`}
            sub={
              <>
                {row.approval === null ? "Started" : "Requested"} by {row.byName}, <Time at={row.startedAt} />
                . Reason: {row.reason}
              </>
            }
            actions={
              isRestoreInProgress(row) ? (
                <Stepper steps={restoreStages} active={getRestoreStepNumber(row)} />
              ) : undefined
            }
          />
          <Result row={row} />
        </>
      )}
    </>
  );
}

/** The outcome, its warnings and the next steps. The evidence is collapsed, unless the user has to judge it. */
function Result({ row }: { row: Detail }) {
  return (
    <>
      <RestoreResultPanel row={row} />
      {!row.isRolledBack && (
        <>
          <RepairsPanel row={row} />
          <RemovedNote row={row} />
          <NoRollbackNote row={row} />
          <AuthMethodsPanel row={row} />
        </>
      )}
      <StepsAfterRestore steps={row.nextSteps} isUnproven={row.state === "unknown"} />
      {isRestoreInProgress(row) && <Steps row={row} />}
      <Fold title="Details" look="section" mustOpen={needsReview(row)}>
        <div className={layout.grid}>
          <div className={layout.column}>
            <RecordComparisonPanel row={row} />
            {!isRestoreInProgress(row) && <Steps row={row} />}
            <LogPanel row={row} />
            {row.preflightId !== null && (
              <EarlierPreflight preflightId={row.preflightId} name={formatDatacenterLabel(row)} />
            )}
          </div>
          <div className={layout.column}>
            {row.samples.length > 0 ? <RestoreMonitoringPanel row={row} /> : <TargetStatePanel row={row} />}
            <ApprovalPanel row={row} />
            <RestoreFactsPanel row={row} />
          </div>
        </div>
      </Fold>
    </>
  );
}

/** A restore can succeed although a step didn't, such as the monitoring. */
function needsReview(row: Detail): boolean {
  const { state, steps, isRolledBack } = row;
  if (isRolledBack) return false;
  if (state !== "succeeded") return state === "unknown";
  if (countMissingNow(row) > 0) return true;
  return steps.some((step) => step.state === "failed" || (step.state === "skipped" && step.step === "watch"));
}

function Steps({ row }: { row: Detail }) {
  const times = { ...useTimeFormatters(), now: useNow() };
  return (
    <Panel>
      <PanelHeader title="Steps" actions={<span className="t3 fs12 mono">{row.id}</span>} />
      <PanelBody style={{ padding: 16 }}>
        <Phases phases={listRestorePhases(row, times)} />
      </PanelBody>
    </Panel>
  );
}
