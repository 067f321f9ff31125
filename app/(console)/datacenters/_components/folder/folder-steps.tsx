"use client";

import { Button } from "@mantine/core";
import { IconActivity, IconArrowBackUp } from "@tabler/icons-react";
import { Fragment, type ReactNode, useState } from "react";
import { Link } from "#app/_ui/controls/link.tsx";
import { Ago, useTimeFormatters } from "#app/_ui/text/time.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { FolderNowStep, FolderRestoreRow, FolderSnapshotRow } from "#core/restore/folders/contract.ts";
import { countChangedKeys, findStartOfPeriod, nowStepId } from "#core/restore/folders/names.ts";
import { describeSnapshotRemark, describeSnapshotSource } from "../../_lib/snapshot-origin.ts";
import timeline from "../timeline.module.css";
import css from "./folder.module.css";
import { countIncludedRestores, describeRestore, type FolderRow } from "./folder-rows.ts";
import { type FolderView, StepChanges } from "./step-changes.tsx";
import { useRevertPlan } from "./use-revert-plan.ts";

type Props = { view: FolderView; now: FolderNowStep | null; rows: readonly FolderRow[] };
/** `undone`: the marked button reverts this row. `here`: it is that button's row. */
type Mark = "undone" | "here" | undefined;

/** A circle is a snapshot, and a square is a restore. A button under the pointer marks the steps that it reverts. */
export function FolderSteps({ view, now, rows }: Props) {
  const times = useTimeFormatters();
  const [markedAt, setMarkedAt] = useState<string | null>(null);
  const start = findStartOfPeriod({ now, rows });
  const lines = [
    ...rows,
    ...(start === null ? [] : [{ ...start, type: "start", at: start.takenAt } as const]),
  ].sort((a, b) => b.at.localeCompare(a.at));
  const needsSeconds =
    new Set(lines.map(({ at }) => at.slice(0, "2026-07-23T03:00".length))).size < lines.length;
  const findMark = (at: string): Mark =>
    markedAt === null || at < markedAt ? undefined : at === markedAt ? "here" : "undone";
  const countStepsAfter = (at: string): number =>
    [now, ...rows.filter((row) => row.type === "snapshot").filter((row) => row.at > at)].filter(
      (step) => step !== null && countChangedKeys(step) > 0,
    ).length;

  const renderButton = (snapshotId: string, at: string, byText: string) => (
    <RevertButton
      view={view}
      snapshotId={snapshotId}
      at={at}
      byText={byText}
      steps={countStepsAfter(at)}
      isMarked={markedAt === at}
      onMark={(isMarked) => setMarkedAt(isMarked ? at : null)}
    />
  );

  function renderLine(line: (typeof lines)[number]): ReactNode {
    switch (line.type) {
      case "snapshot":
        return (
          <SnapshotStep
            view={view}
            row={line}
            restores={countIncludedRestores(line, rows)}
            renderButton={renderButton}
          />
        );
      case "restore":
        return <RestoreStep row={line} hasLink={view.onPlan === undefined} />;
      case "unread":
        return (
          <>
            <span />
            <span className="t3">{formatCountWithNoun(line.count, "snapshot")} could not be read</span>
          </>
        );
      case "start":
        return (
          <>
            <span className={css.dot} />
            <span className={css.title}>
              <span className="t2">{line.hasKeys ? "Before these changes" : "The folder had no keys"}</span>{" "}
              {line.note && <span className="t2">“{line.note}”</span>}
            </span>
            {(line.hasKeys || line.isForFolder) &&
              view.canRestore &&
              renderButton(line.snapshotId, line.at, "")}
          </>
        );
      default:
        return line satisfies never;
    }
  }

  return (
    <ol className={css.steps} data-seconds={needsSeconds || undefined}>
      {now !== null && (
        <li className={`${css.step} ${css.now}`} data-mark={markedAt === null ? undefined : "undone"}>
          <NowStep view={view} now={now} />
        </li>
      )}
      {lines.map((line, index) => (
        <Fragment key={`${line.type} ${line.at} ${"id" in line ? line.id : ""}`}>
          {times.dayKey(line.at) !== times.dayKey(lines[index - 1]?.at ?? times.now) && (
            <li className={timeline.day}>{times.dayHeading(line.at)}</li>
          )}
          <li className={css.step} data-type={line.type} data-mark={findMark(line.at)}>
            <time dateTime={line.at} title={times.title(line.at)}>
              {needsSeconds ? times.time(line.at) : times.minute(line.at)}
            </time>
            {renderLine(line)}
          </li>
        </Fragment>
      ))}
    </ol>
  );
}

function NowStep({ view, now }: { view: FolderView; now: FolderNowStep }) {
  const times = useTimeFormatters();
  const { before, follows, problem, locks } = now;
  const snapshot = before === null ? "" : `the ${times.short(before.takenAt)} snapshot`;
  const isCompared = problem === null && before !== null;
  const unchangedText = now.keyCount === 0 ? "The folder has no keys" : `Same as ${snapshot}`;
  const hadKeys =
    now.keyCount - locks > now.counts.added - now.counts.removed ||
    follows?.snapshotId === before?.snapshotId;
  const checked = (
    <span className={`${css.by} ${css.last}`}>
      {locks > 0 && `${formatCountWithNoun(locks, "lock")} left out · `}checked{" "}
      <Ago at={now.checkedAt} suffix=" ago" />
    </span>
  );
  return (
    <>
      <b>Now</b>
      <IconActivity className={css.pulse} aria-hidden />
      {isCompared && countChangedKeys(now) > 0 ? (
        <StepChanges
          view={view}
          stepId={nowStepId}
          step={now}
          revision={`${before.snapshotId} ${now.revision}`}
          remark={
            <span className="t3">{follows?.note ? `after “${follows.note}”` : `since ${snapshot}`}</span>
          }
          belowValues={hadKeys && <UndoButton view={view} to={before.snapshotId} />}
        >
          {checked}
        </StepChanges>
      ) : (
        <>
          <span className={css.title}>
            <b className="med">{isCompared ? unchangedText : "Could not compare this folder with Consul"}</b>{" "}
            {problem}
          </span>
          {checked}
        </>
      )}
    </>
  );
}

type SnapshotProps = {
  view: FolderView;
  row: FolderSnapshotRow;
  restores: number;
  renderButton: (snapshotId: string, at: string, byText: string) => ReactNode;
};

function SnapshotStep({ view, row, restores, renderButton }: SnapshotProps) {
  const { id, at, source, follows, keyCount, isForFolder, isSameAsNow } = row;
  const origin = source && {
    source,
    byName: row.byName ?? "",
    note: row.note ?? "",
    pinned: false,
    isFoundCopy: false,
  };
  const byText = origin === null ? "" : describeSnapshotSource(origin);
  const notes = [follows?.note && `after “${follows.note}”`, origin && describeSnapshotRemark(origin)];
  const remark = (
    <>
      <span className="t2">{notes.filter(Boolean).join(", until ")}</span>{" "}
      {restores > 0 && (
        <span className="t3">includes the {restores === 1 ? "restore" : "restores"} below</span>
      )}
    </>
  );
  const end =
    view.canRestore && (keyCount > 0 || isForFolder) && !isSameAsNow ? (
      renderButton(id, at, byText)
    ) : (
      <>
        <span className={css.by}>{byText}</span>
        <span className={`${css.by} ${css.last}`}>
          {isSameAsNow ? "Same as now" : keyCount === 0 && "No keys"}
        </span>
      </>
    );
  return (
    <>
      <span className={css.dot} />
      {countChangedKeys(row) > 0 ? (
        <StepChanges
          view={view}
          stepId={id}
          step={row}
          remark={remark}
          belowValues={row.before && <UndoButton view={view} to={row.before.snapshotId} change={id} />}
        >
          {end}
        </StepChanges>
      ) : (
        <>
          <span className={css.title}>
            <span className="t2">
              {row.before === null
                ? `${formatCountWithNoun(keyCount, "key")} in the oldest readable snapshot`
                : "No changes"}
            </span>{" "}
            {remark}
          </span>
          {end}
        </>
      )}
    </>
  );
}

function RestoreStep({ row, hasLink }: { row: FolderRestoreRow; hasLink: boolean }) {
  const { id, kind, reason } = row;
  return (
    <>
      <span className={css.square}>
        <IconArrowBackUp size={12} aria-hidden />
      </span>
      <span className={css.title}>
        <span className="t2">{describeRestore(row, useTimeFormatters().short)}</span>{" "}
        {reason && <span className="t3">“{reason}”</span>}
      </span>
      {id !== null && hasLink && (
        <Link
          className={`link fs12 ${css.last}`}
          href={`/${kind === "full" ? "restores" : "recoveries"}/${id}`}
        >
          Open restore
        </Link>
      )}
    </>
  );
}

type ButtonProps = {
  view: FolderView;
  snapshotId: string;
  at: string;
  byText: string;
  /** How many of the listed steps it reverts. */
  steps: number;
  isMarked: boolean;
  onMark: (isMarked: boolean) => void;
};

function RevertButton({ view, snapshotId, at, byText, steps, isMarked, onMark }: ButtonProps) {
  const times = useTimeFormatters();
  const plan = useRevertPlan(view);
  const revertText = steps === 1 ? "Reverts the step above" : `Reverts the ${steps} steps above`;
  return (
    <>
      <span className={css.by}>{isMarked && steps > 0 ? revertText : byText}</span>
      <Button
        size="xs"
        variant={isMarked ? "primary" : "ghost"}
        className={css.revert}
        leftSection={<IconArrowBackUp size={14} aria-hidden />}
        aria-description={`Uses the ${times.exact(at)} snapshot`}
        loading={plan.isPending}
        onPointerEnter={() => onMark(true)}
        onPointerLeave={() => onMark(false)}
        onFocus={() => onMark(true)}
        onBlur={() => onMark(false)}
        onClick={() => plan.create({ to: snapshotId })}
      >
        Revert this folder to here…
      </Button>
    </>
  );
}

/** The plan leaves out the keys that were changed again after the change, and names them. Now has no later changes. */
function UndoButton({ view, to, change }: { view: FolderView; to: string; change?: string }) {
  const plan = useRevertPlan(view);
  return (
    <div className={css.undo}>
      <Button
        size="xs"
        variant="default"
        leftSection={<IconArrowBackUp size={14} aria-hidden />}
        loading={plan.isPending}
        onClick={() => plan.create({ to, change })}
      >
        {change === undefined ? "Undo these changes…" : "Undo only this change…"}
      </Button>
      <span className="t3 fs12">
        {change === undefined
          ? "You choose the keys."
          : "Undoes whole keys. Those that were changed again stay."}
      </span>
    </div>
  );
}
