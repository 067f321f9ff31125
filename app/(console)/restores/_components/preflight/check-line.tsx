"use client";

import { Button } from "@mantine/core";
import { IconKey } from "@tabler/icons-react";
import { Link } from "#app/_ui/controls/link.tsx";
import { ManualLink } from "#app/_ui/controls/manual-link.tsx";
import { runDrillHash } from "#app/_ui/restores/run-drill-hash.ts";
import { describeAcceptance, takeFirstSentence, WarningLine } from "#app/_ui/restores/warning-line.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { LocalTimes, WrittenAtContext } from "#app/_ui/text/local-times.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { buildManualCheckHref } from "#core/kernel/text/manual-links.ts";
import type { PreflightCheckView } from "#core/restore/full/contract.ts";
import { isExpandedByDefault, needsUserDecision, suggestCheckAction } from "../../_lib/preflight-text.ts";
import classes from "../restores.module.css";

export type CheckActions = {
  /** Runs the preflight again. null: the user may only look. */
  again: (() => void) | null;
  onToken: (() => void) | null;
};
/** The warnings that the requester of a restore has accepted. */
export type AcceptedWarningsInfo = { byName: string; names: readonly string[] };
type LineProps = CheckActions & { line: PreflightCheckView; snapshotId: string };

/** A blocker or a passed check, which is always open. */
export function CheckLine({ line, ...actions }: LineProps) {
  return (
    <li data-one={line.result === "pass" || undefined}>
      <StateText state={line.result} />
      <div data-words>
        <div className="med">{line.title}</div>
        <div className={classes.why}>
          <Explanation line={line} />
        </div>
      </div>
      <Act line={line} {...actions} />
    </li>
  );
}

export function CheckWarning({
  line,
  acceptance,
  ...actions
}: LineProps & { acceptance: AcceptedWarningsInfo | undefined }) {
  const isAccepted = acceptance?.names.includes(line.name) ?? false;
  // The advice about the age names a newer snapshot, which matters more than the count of raft entries.
  const fact = takeFirstSentence(line.name === "age" ? line.todo : line.detail);
  return (
    <WarningLine
      title={line.title}
      fact={<CheckText text={fact} />}
      note={acceptance && describeAcceptance(isAccepted, acceptance.byName)}
      startsOpen={isExpandedByDefault(line)}
    >
      <p>
        <Explanation line={line} />
      </p>
      {isAccepted && line.accept !== "" && <p>Accepted: “{line.accept}.”</p>}
      <Act line={line} {...actions} />
    </WarningLine>
  );
}

function Explanation({ line }: { line: PreflightCheckView }) {
  const explanation = [line.detail, line.isExpected ? "" : line.todo].filter((part) => part !== "").join(" ");
  return (
    <>
      <CheckText text={explanation} />{" "}
      {needsUserDecision(line) && (
        <ManualLink href={buildManualCheckHref("preflight", line.name)} about={line.title} />
      )}
    </>
  );
}

function CheckText({ text }: { text: string }) {
  return (
    <WrittenAtContext value={useTimeFormatters().now}>
      <LocalTimes text={text} />
    </WrittenAtContext>
  );
}

function Act({ line, snapshotId, again, onToken }: LineProps) {
  const suggestedAction = suggestCheckAction(line);
  switch (suggestedAction) {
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
      return suggestedAction satisfies never;
  }
}
