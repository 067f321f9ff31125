"use client";

import { Button } from "@mantine/core";
import { IconRefresh } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { Ago } from "#app/_ui/text/time.tsx";
import type { PreflightView } from "#core/restore/full/contract.ts";
import {
  countChecksWithResult,
  describePreflightPhase,
  formatPreflightCounts,
  needsUserDecision,
} from "../../_lib/preflight-text.ts";
import { formatRestoreSourceFacts, formatRestoreTargetFacts } from "../../_lib/source-and-target-text.ts";
import classes from "../restores.module.css";
import { type AcceptedWarningsInfo, type CheckActions, CheckLine, CheckWarning } from "./check-line.tsx";

type Props = CheckActions & {
  preflight: PreflightView | undefined;
  starting?: boolean;
  acceptance?: AcceptedWarningsInfo;
  /** Follows the warnings. */
  children?: ReactNode;
};

/** The warnings of a preflight, with one line each. The passed checks open below them. */
export function PreflightPanel({ preflight, again, onToken, starting = false, acceptance, children }: Props) {
  const lines = preflight?.lines ?? [];
  const isRunning = preflight === undefined || preflight.state === "running";
  const summary = isRunning ? "running" : `${formatPreflightCounts(lines)},`;
  return (
    <Panel aria-label="Preflight" aria-busy={isRunning} className={classes.preflight}>
      <PanelHeader
        title="Preflight"
        actions={
          <>
            {preflight?.finishedAt && (
              <span className="t3 fs12">
                ran <Ago at={preflight.finishedAt} suffix=" ago" />
              </span>
            )}
            {again !== null && (
              <Button
                size="xs"
                variant="ghost"
                leftSection={<IconRefresh size={14} aria-hidden />}
                loading={starting}
                disabled={isRunning}
                onClick={again}
              >
                Run again
              </Button>
            )}
          </>
        }
      >
        <span className="t3">{summary}</span>
        {/* It works without scripts, and stays open while the preflight runs again. CSS shows the checks. */}
        <details className={classes.passedSwitch} hidden={isRunning} suppressHydrationWarning>
          <summary className="link">{countChecksWithResult(lines, "pass")} passed</summary>
        </details>
      </PanelHeader>
      {/* Screen readers hear one sentence, not each step of the bar. */}
      <p className="sr-only" role="status">
        {preflight !== undefined &&
          (isRunning ? describePreflightPhase(preflight) : `Preflight: ${formatPreflightCounts(lines)}`)}
      </p>
      {preflight !== undefined && (
        <ul className="lines" aria-label="Preflight checks">
          {lines
            .filter((line) => line.result === "warning" && needsUserDecision(line))
            .map((line) => (
              <CheckWarning
                key={line.name}
                line={line}
                acceptance={acceptance}
                snapshotId={preflight.snapshot.id}
                again={isRunning ? null : again}
                onToken={onToken}
              />
            ))}
        </ul>
      )}
      {children}
      {!isRunning && <PassedChecks preflight={preflight} />}
    </Panel>
  );
}

function PassedChecks({ preflight: { lines, snapshot, target } }: { preflight: PreflightView }) {
  const expectedLines = lines.filter((line) => line.isExpected === true && !line.isFolded);
  const renderCheckList = (label: string, listedLines: typeof lines) => (
    <ul className={`lines ${classes.checks}`} aria-label={label}>
      {listedLines.map((line) => (
        <CheckLine key={line.name} line={line} snapshotId={snapshot.id} again={null} onToken={null} />
      ))}
    </ul>
  );
  return (
    <div className={classes.passed}>
      <p className="fs12 t2">
        Snapshot: {formatRestoreSourceFacts(snapshot)}. Target: {formatRestoreTargetFacts(target)}.
      </p>
      {renderCheckList(
        "Passed checks",
        lines.filter(({ result }) => result === "pass"),
      )}
      {expectedLines.length > 0 && (
        <>
          <p className="med">Expected on empty servers</p>
          {renderCheckList("Expected on empty servers", expectedLines)}
        </>
      )}
    </div>
  );
}
