"use client";

import { Button } from "@mantine/core";
import { IconKey, IconRefresh } from "@tabler/icons-react";
import { lazy, type ReactNode } from "react";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ManualLink } from "#app/_ui/controls/manual-link.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Fold } from "#app/_ui/layout/fold.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { runDrillHash } from "#app/_ui/restores/run-drill-hash.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { ProgressBar } from "#app/_ui/status/progress-bar.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatNumber, formatSentence } from "#app/_ui/text/format.ts";
import { LocalTimes, WrittenAt } from "#app/_ui/text/local-times.tsx";
import { Ago, useNow, useTimes } from "#app/_ui/text/time.tsx";
import { checkHref } from "#core/kernel/manual.ts";
import type { Preflight, PreflightLine } from "#core/restore/full/contract.ts";
import {
  isOutdated,
  isStanding,
  lineAct,
  preflightDoing,
  preflightSummary,
} from "../_lib/preflight-words.ts";
import classes from "./restores.module.css";

const TokenDialog = lazy(() =>
  import("./token-dialog.tsx").then((module) => ({ default: module.TokenDialog })),
);

type Props = {
  preflight: Preflight | undefined;
  /** Runs the preflight again. null: the user may only look. */
  again: (() => void) | null;
  starting?: boolean;
  /** Gets a token that the user has found in the snapshot. */
  onTokenFound?: (token: string) => void;
  /** Follows the checks. */
  children?: ReactNode;
};

/** Shows first what blocks the restore and what would be lost. */
export function PreflightPanel({ preflight, again, starting = false, onTokenFound, children }: Props) {
  const dialog = useDialog<string>();
  if (preflight === undefined) return <NotYet />;
  const running = preflight.state === "running";
  return (
    <Panel aria-busy={running}>
      <PanelHeader
        title="Preflight"
        sub={<span className="from-768">{running ? "running" : preflightSummary(preflight.lines)}</span>}
        actions={
          <>
            {preflight.finishedAt !== null && (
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
                disabled={running}
                onClick={again}
              >
                Run again
              </Button>
            )}
          </>
        }
      />
      <Standing preflight={preflight} />
      <ul className={`lines ${classes.checks}`} aria-label="Preflight checks">
        {preflight.lines.filter(running ? (line) => !line.isFolded : isStanding).map((line) => (
          <Line
            key={line.name}
            line={line}
            snapshotId={preflight.snapshot.id}
            again={running ? null : again}
            onToken={again === null ? null : () => dialog.open(preflight.id)}
          />
        ))}
      </ul>
      {children}
      <DialogSlot dialog={dialog}>
        {(common, preflightId) => (
          <TokenDialog preflightId={preflightId} onFound={onTokenFound} {...common} />
        )}
      </DialogSlot>
    </Panel>
  );
}

/** These checks come last, because they need no action. */
export function PassedPanel({ preflight }: { preflight: Preflight | undefined }) {
  return (
    <>
      <FoldedChecks
        preflight={preflight}
        title="Expected on empty servers"
        has={(line) => line.isExpected === true && !line.isFolded}
      />
      <FoldedChecks preflight={preflight} title="Passed checks" has={(line) => line.result === "pass"} />
    </>
  );
}

type FoldedProps = Pick<Props, "preflight"> & { title: string; has: (line: PreflightLine) => boolean };

function FoldedChecks({ preflight, title, has }: FoldedProps) {
  const lines = preflight?.lines.filter(has) ?? [];
  const isShown = preflight !== undefined && preflight.state !== "running" && lines.length > 0;
  // Only hidden while the preflight runs again, so that it stays open.
  return (
    <div hidden={!isShown}>
      <Fold title={title} sub={formatNumber(lines.length)}>
        {isShown && (
          <ul className={`lines ${classes.checks}`} aria-label={title}>
            {lines.map((line) => (
              <Line
                key={line.name}
                line={line}
                snapshotId={preflight.snapshot.id}
                again={null}
                onToken={null}
              />
            ))}
          </ul>
        )}
      </Fold>
    </div>
  );
}

function NotYet() {
  return (
    <Panel aria-busy="true">
      <PanelHeader title="Preflight" sub="starting" />
      <SkeletonList rows={5} />
    </Panel>
  );
}

/** Shows the progress, or why the results don't count. Screen readers hear one sentence, not each step of the bar. */
function Standing({ preflight }: { preflight: Preflight }) {
  const now = useNow(10_000);
  const doing = preflightDoing(preflight);
  return (
    <>
      <p className="sr-only" role="status">
        {preflight.state === "running" ? doing : `Preflight: ${preflightSummary(preflight.lines)}`}
      </p>
      {preflight.state === "running" && (
        <div className={classes.standing}>
          <div className="row between fs12 t2">
            <span>{doing}</span>
            {preflight.progress !== null && (
              <span className="tn">{Math.floor(preflight.progress * 100)}%</span>
            )}
          </div>
          <ProgressBar
            percent={preflight.progress === null ? null : preflight.progress * 100}
            label="Preflight"
          />
        </div>
      )}
      {preflight.state === "failed" && (
        <div className={classes.standing}>
          <Note tone="bad" role="alert" title="The preflight failed.">
            {formatSentence(preflight.failureText ?? "")} No data was changed. Run the preflight again.
          </Note>
        </div>
      )}
      {preflight.state === "ready" && isOutdated(preflight, now) && (
        <div className={classes.standing}>
          <Note tone="warn" role="status" title="This preflight is out of date.">
            {datacenterLabel(preflight.target)} may have changed since then.
            {preflight.restoreId === null && " Run the preflight again."}
          </Note>
        </div>
      )}
    </>
  );
}

type LineProps = {
  line: PreflightLine;
  snapshotId: string;
  again: (() => void) | null;
  onToken: (() => void) | null;
};

function Line({ line, ...acts }: LineProps) {
  const times = useTimes();
  const why = [line.detail, line.isExpected ? "" : line.todo].filter((part) => part !== "").join(" ");
  return (
    <li data-one={line.result === "pass" || undefined} data-block={line.result === "block" || undefined}>
      <StateText state={line.result} />
      <div data-words>
        <div className="med">{line.title}</div>
        <div className={classes.why}>
          <WrittenAt value={times.now}>
            <LocalTimes text={why} />
          </WrittenAt>{" "}
          {isStanding(line) && <ManualLink href={checkHref("preflight", line.name)} about={line.title} />}
        </div>
      </div>
      <Act line={line} {...acts} />
    </li>
  );
}

function Act({ line, snapshotId, again, onToken }: LineProps) {
  const act = lineAct(line);
  switch (act) {
    case null:
      return null;
    case "check-token":
      return onToken === null ? null : (
        <Button size="xs" leftSection={<IconKey size={14} aria-hidden />} onClick={onToken}>
          Check token…
        </Button>
      );
    case "run-drill":
      return again === null ? null : (
        <Button size="xs" component={Link} href={`/snapshots/${snapshotId}${runDrillHash}`}>
          Run drill…
        </Button>
      );
    case "run-again":
      return again === null ? null : (
        <Button size="xs" aria-label={`Run again: ${line.title}`} onClick={again}>
          Run again
        </Button>
      );
    default:
      return act satisfies never;
  }
}
