import { Button } from "@mantine/core";
import type { ReactNode } from "react";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ManualLink } from "#app/_ui/controls/manual-link.tsx";
import { ResultPanel } from "#app/_ui/restores/result-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { ProgressBar } from "#app/_ui/status/progress-bar.tsx";
import { checkHref } from "#core/kernel/manual.ts";
import { datacenterHref } from "#core/platform/clusters/names.ts";
import type { PartialRestore } from "#core/restore/partial/contract.ts";
import {
  isMoving,
  missingIn,
  partialRestoreMeaning,
  partialRestoreState,
  partialRestoreVerdict,
} from "../_lib/partial-restore-words.ts";
import { AddFolders } from "./add-folders.tsx";
import { AppliedRequest } from "./partial-restore-facts.tsx";
import classes from "./partial-restores.module.css";
import { TokensPanel } from "./tokens-panel.tsx";
import { Undo } from "./undo.tsx";

/** Says first what the plan does or did, and what it skips. */
export function PartialRestoreVerdict({ row, list }: { row: PartialRestore; list?: ReactNode }) {
  const isLacking = row.state === "planned" && missingIn(row) !== null;
  const shown = partialRestoreState(isLacking ? "partial" : row.state);
  const percent = row.progress === null ? null : row.progress * 100;
  return (
    <ResultPanel
      label={row.state === "planned" ? "Plan" : "Result"}
      list={list}
      state={shown}
      title={partialRestoreVerdict(row)}
      meaning={row.waitingText ?? partialRestoreMeaning(row)}
      errorText={saysItAll(row) ? null : row.outcomeText}
      actions={
        <>
          <BackToDatacenter row={row} />
          <Undo row={row} />
        </>
      }
    >
      <AppliedRequest row={row} />
      {isMoving(row) && <ProgressBar percent={percent} label={partialRestoreVerdict(row)} />}
      {row.warnings.length > 0 && (
        <ul className={classes.warnings} aria-label="Warnings">
          {row.warnings.map(({ name, title, detail, todo, folders = [] }) => (
            <li key={name}>
              <Note tone="warn" title={`${row.state === "planned" ? "" : "Before the restore: "}${title}.`}>
                {detail} {todo} <ManualLink href={docsOf(name)} about={title} />
                {row.canApply && folders.length > 0 && <AddFolders row={row} />}
              </Note>
            </li>
          ))}
        </ul>
      )}
      {row.notes.length > 0 && (
        <ul className={classes.notes} aria-label="Not included in the plan">
          {row.notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      )}
      {row.canApply && <TokensPanel row={row} />}
    </ResultPanel>
  );
}

/** The datacenter's page says whether anything is still missing. */
function BackToDatacenter({ row }: { row: PartialRestore }) {
  const { clusterId, datacenter, state } = row;
  if (clusterId === null || state === "planned" || isMoving(row)) return null;
  return (
    <Button variant="primary" component={Link} href={datacenterHref({ clusterId, datacenter })}>
      Back to {datacenterLabel(row)}
    </Button>
  );
}

const docsOf = (warning: string): string =>
  warning === "vault" ? "/manual/partial-restores#secrets-engines" : checkHref("warnings-of-a-plan", warning);

/** In these states, the verdict already contains the counts. */
function saysItAll({ state }: PartialRestore): boolean {
  return state === "planned" || state === "applied" || state === "undone";
}
