import { Button } from "@mantine/core";
import type { ReactNode } from "react";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ManualLink } from "#app/_ui/controls/manual-link.tsx";
import { ResultPanel } from "#app/_ui/restores/result-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { ProgressBar } from "#app/_ui/status/progress-bar.tsx";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import type { PartialRestore, PartialRestoreDetail } from "#core/restore/partial/contract.ts";
import {
  describeDifferingKeys,
  explainPartialRestore,
  findUnrestoredItems,
  formatPartialRestoreTitle,
  isPartialRestoreInProgress,
  toPartialRestoreBadge,
} from "../_lib/partial-restore-text.ts";
import { buildWarningDocsHref } from "../_lib/warning-docs.ts";
import { AddFolders } from "./add-folders.tsx";
import classes from "./partial-restores.module.css";
import { TokensPanel } from "./tokens-panel.tsx";

/** @property token the one-off ACL token of the page, which a new plan uses, too. */
type Props = { row: PartialRestoreDetail; token: string; list?: ReactNode };

/** Says first what the plan does or did, and what it skips. */
export function PartialRestoreResultPanel({ row, token, list }: Props) {
  const isLacking = row.state === "planned" && findUnrestoredItems(row) !== null;
  const badge = toPartialRestoreBadge({
    state: isLacking ? "partial" : row.state,
    outcomeText: row.outcomeText,
  });
  const percent = row.progress === null ? null : row.progress * 100;
  const differingKeysText = describeDifferingKeys(row);
  // An open request lists the warnings itself, and its plan must stay as it was requested.
  const isRequested = row.request !== null && row.request.id !== null;
  return (
    <ResultPanel
      label={row.state === "planned" ? "Plan" : "Result"}
      list={list}
      state={badge}
      title={formatPartialRestoreTitle(row)}
      meaning={row.waitingText ?? explainPartialRestore(row)}
      errorText={hasCountsInTitle(row) || isPartialRestoreInProgress(row) ? null : row.outcomeText}
      actions={<BackToDatacenter row={row} />}
    >
      {isPartialRestoreInProgress(row) && (
        <ProgressBar percent={percent} label={formatPartialRestoreTitle(row)} />
      )}
      {differingKeysText !== "" && <p className={classes.differingKeys}>{differingKeysText}</p>}
      {!isRequested && row.warnings.length > 0 && (
        <ul className={classes.warnings} aria-label="Warnings">
          {row.warnings.map(({ name, title, detail, todo, folders = [] }) => (
            <li key={name}>
              <Note tone="warn" title={`${row.state === "planned" ? "" : "Before the restore: "}${title}.`}>
                {detail} {todo} <ManualLink href={buildWarningDocsHref(name)} about={title} />
                {row.canApply && folders.length > 0 && <AddFolders row={row} token={token} />}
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
      {!isRequested && row.canApply && <TokensPanel row={row} token={token} />}
    </ResultPanel>
  );
}

/** The datacenter's page says whether anything is still missing. */
function BackToDatacenter({ row }: { row: PartialRestore }) {
  const { clusterId, datacenter, state } = row;
  if (clusterId === null || state === "planned" || isPartialRestoreInProgress(row)) return null;
  return (
    <Button variant="primary" component={Link} href={buildDatacenterHref({ clusterId, datacenter })}>
      Back to {formatDatacenterLabel(row)}
    </Button>
  );
}

/** In these states, the title already contains the counts. */
function hasCountsInTitle({ state }: PartialRestore): boolean {
  return state === "planned" || state === "applied" || state === "undone";
}
