"use client";

import { useQuery } from "@tanstack/react-query";
import { isGone } from "#app/_client/api.ts";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { NextSteps } from "#app/_ui/restores/next-steps.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { RestoreWaiting } from "#app/_ui/restores/restore-waiting.tsx";
import { restoreStages, stageOf } from "#app/_ui/restores/restore-words.ts";
import { Announcement } from "#app/_ui/status/announcement.tsx";
import { LoadError } from "#app/_ui/status/load-error.tsx";
import { Phases } from "#app/_ui/status/phases.tsx";
import { Stepper } from "#app/_ui/status/stepper.tsx";
import { useNow, useTimes } from "#app/_ui/text/time.tsx";
import type { RestoreDetail as Detail } from "#core/restore/full/contract.ts";
import { stepPhases } from "../_lib/step-phases.tsx";
import { useOutageAlert } from "../_lib/use-outage-alert.ts";
import { verdictWords } from "../_lib/verdict-words.ts";
import { restoreDetailQuery } from "../queries.ts";
import { ApprovalImpact } from "./approval-impact.tsx";
import { ApprovalPanel } from "./approval-panel.tsx";
import { AuthMethodsPanel } from "./auth-methods-panel.tsx";
import { CheckAgain } from "./check-again.tsx";
import { IdentityPanel } from "./identity-panel.tsx";
import { LivePanel } from "./live-panel.tsx";
import { LogPanel } from "./log-panel.tsx";
import { NextPanels } from "./next-panels.tsx";
import { RemovedNote } from "./removed-note.tsx";
import { RepairsPanel } from "./repairs-panel.tsx";
import { RestoreFacts } from "./restore-facts.tsx";
import { SafetyPanel } from "./safety-panel.tsx";
import { SincePanel } from "./since-panel.tsx";
import { VerdictPanel } from "./verdict-panel.tsx";

// Loaded on demand: needed only later or below the fold, so the first sentence doesn't wait for them.

/** A restore in progress or after its end. All state is on the server, so the page can be reloaded. */
export function RestoreDetail({ id }: { id: string }) {
  const query = useQuery(restoreDetailQuery(id));
  const row = isGone(query.error) ? undefined : query.data;
  return (
    <>
      <Crumbs
        items={[
          { label: "Restores", href: "/restores" },
          row === undefined
            ? { label: id, mono: true }
            : { label: `${row.returnOf === null ? "Restore" : "Rollback"} of ${datacenterLabel(row)}` },
        ]}
      />
      {row === undefined && !query.isError && <RestoreWaiting />}
      {row === undefined && query.isError && (
        <LoadError
          what="restore"
          id={id}
          error={query.error}
          onRetry={() => void query.refetch()}
          list={{ href: "/restores", words: "All restores" }}
          gone="Check the link. Restores are never deleted."
          goesOn="This doesn't affect the restore if it is running."
        />
      )}
      {row !== undefined && (
        <>
          <PageHead
            title={`${row.returnOf === null ? "Restore" : "Roll back"} ${datacenterLabel(row)}`}
            actions={<Stepper steps={restoreStages} active={stageOf(row)} />}
          />
          <Body row={row} />
        </>
      )}
    </>
  );
}

function Body({ row }: { row: Detail }) {
  return (
    <div className={layout.grid}>
      <div className={layout.column}>
        <VerdictPanel row={row} />
        {row.state === "waiting" && row.preflightId !== null && (
          <ApprovalImpact preflightId={row.preflightId} name={datacenterLabel(row)} />
        )}
        <RepairsPanel row={row} />
        <RemovedNote row={row} />
        <NextSteps steps={row.nextSteps} />
        <Steps row={row} />
        <IdentityPanel row={row} />
        <LogPanel row={row} />
        <Said row={row} />
      </div>
      <div className={layout.column}>
        {row.state === "waiting" && <ApprovalPanel row={row} />}
        {row.samples.length > 0 ? <SincePanel row={row} /> : <LivePanel row={row} />}
        <CheckAgain row={row} />
        <SafetyPanel row={row} />
        {row.authMethods !== null && <AuthMethodsPanel row={row} />}
        <NextPanels row={row} />
        {row.state !== "waiting" && <ApprovalPanel row={row} />}
        <RestoreFacts row={row} />
      </div>
    </div>
  );
}

function Steps({ row }: { row: Detail }) {
  const times = { ...useTimes(), now: useNow() };
  return (
    <Panel>
      <PanelHeader title="Steps" actions={<span className="t3 fs12 mono">{row.id}</span>} />
      <PanelBody style={{ padding: 16 }}>
        <Phases phases={stepPhases(row, times)} />
      </PanelBody>
    </Panel>
  );
}

/** Announces the result. An interruption is an end, too. */
function Said({ row }: { row: Detail }) {
  const times = useTimes();
  const { title, meaning } = verdictWords(row, times, useOutageAlert(row));
  const goesOn = row.state === "running" || row.state === "waiting";
  return <Announcement goesOn={goesOn} words={`${title}. ${meaning}`} />;
}
