"use client";
import { Button } from "@mantine/core";
import type { ReactNode } from "react";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatDuration } from "#app/_ui/text/format.ts";
import type { ConnectionCheck, ConnectionReport } from "#core/platform/clusters/contract.ts";
import css from "./connection-test.module.css";

type Props = {
  report: ConnectionReport | undefined;
  pending: boolean;
  error: unknown;
  onTest: () => void;
  /** Something was changed since the report. */
  outdated?: boolean;
};

/** The result of a connection test, with one line for a passed check and two for all others. */
export function ConnectionTest({ report, pending, error, onTest, outdated = false }: Props) {
  return (
    <Panel aria-live="polite" aria-busy={pending}>
      <PanelHeader
        as="h3"
        title="Connection test"
        flush={report === undefined && !pending}
        actions={
          <>
            <span className="t3 fs12">{describeTestStatus(report, pending, outdated)}</span>
            <Button variant="ghost" size="xs" onClick={onTest} loading={pending}>
              {report === undefined ? "Test" : "Test again"}
            </Button>
          </>
        }
      />
      {pending && report === undefined && <SkeletonList rows={4} />}
      {error !== null && error !== undefined && !pending && (
        <div style={{ padding: "0 16px 12px" }}>
          <ErrorNote title="Could not run the connection test." error={error} />
        </div>
      )}
      {report !== undefined && <Checks report={report} />}
    </Panel>
  );
}

function describeTestStatus(
  report: ConnectionReport | undefined,
  pending: boolean,
  outdated: boolean,
): ReactNode {
  if (pending) return "connecting to Consul";
  if (report === undefined) return null;
  return outdated ? "ran before your last change" : formatDuration(report.durationMs);
}

function Checks({ report }: { report: ConnectionReport }) {
  return (
    <ul className={`lines ${css.list}`}>
      {report.checks.map((check) => (
        <CheckLine key={`${check.title} ${check.detail}`} check={check} />
      ))}
    </ul>
  );
}

function CheckLine({ check }: { check: ConnectionCheck }) {
  return (
    <li data-one={check.result === "pass" || undefined} data-result={check.result}>
      <StateText state={check.result} />
      <div className={css.words}>
        <div className="med">{check.title}</div>
        <div className={css.why}>{renderWithMonoAddresses(check.detail)}</div>
      </div>
    </li>
  );
}

/** Shows addresses such as `10.0.3.11:8300` in a monospaced font. */
function renderWithMonoAddresses(text: string): ReactNode {
  return text.split(/((?:https?:\/\/)?[\w.-]+:\d{1,5}\b)/).map((part, index) => {
    if (index % 2 === 0) return part;
    const key = `${index} ${part}`;
    return (
      <span key={key} className="mono">
        {part}
      </span>
    );
  });
}
