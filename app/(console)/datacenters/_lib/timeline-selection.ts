import type { DatacenterUrl } from "#app/_client/url/datacenter-url.ts";
import type { DatacenterPage, TimelinePage, TimelineRow } from "#core/monitoring/datacenters/contract.ts";
import { isIncident } from "./incident.ts";

/** What the rail beside the timeline shows. All is null while the steps for a lost leader take its place, or if the user has to choose. */
export type TimelineSelection = {
  /** The snapshot of the rail's lower part. For a change, it is the one that includes it. */
  snapshotId: string | null;
  /** The snapshot whose summary of changes is shown. */
  changeId: string | null;
  /** The selected row, unless it is a snapshot's: a loss, lost writes, or a step in the history of a folder. */
  row: TimelineRow | null;
  /** Tells the server which missing records to preselect. */
  rowId: string | null;
  /** The snapshot whose missing records are listed. In the history of a folder, it can be the one before the change. */
  missingFromId: string | null;
};

const nothing: TimelineSelection = {
  snapshotId: null,
  changeId: null,
  row: null,
  rowId: null,
  missingFromId: null,
};

const selectSnapshot = (snapshotId: string | null): TimelineSelection => ({
  ...nothing,
  snapshotId,
  missingFromId: snapshotId,
});

/** The status points to a snapshot to restore, so the rail shouldn't suggest undoing what led up to it. */
export const isSuggestingRestore = (page: DatacenterPage): boolean =>
  isIncident(page) || (page.toRestore !== null && page.toRestore.pick !== "latest");

/**
 * By default, the deletion whose keys are still missing, or else the latest row. If the folder was overwritten or deleted
 * more than once, that row may be the hotfix, so the user has to choose.
 */
function selectInHistory(
  url: DatacenterUrl,
  { key, rows }: Pick<TimelinePage, "key" | "rows">,
): TimelineSelection {
  const changes = rows.filter(({ change }) => change?.before != null);
  const deletion = changes.find(({ snapshotId }) => snapshotId === key?.snapshotId);
  const defaultRow = changes.filter(({ kind }) => kind !== "added").length > 1 ? undefined : changes[0];
  const row =
    url.row !== null
      ? changes.find(({ id }) => id === url.row)
      : url.snapshot !== null
        ? changes.find(({ change }) => change?.snapshotId === url.snapshot)
        : (deletion ?? defaultRow);
  if (row?.change === undefined) return selectSnapshot(url.snapshot ?? key?.snapshotId ?? null);
  const { snapshotId } = row.change;
  const missingFromId = row === deletion || row.kind === "removed" ? row.snapshotId : snapshotId;
  return { snapshotId, changeId: null, row, rowId: url.row, missingFromId };
}

/** The user's choice, or else the server's. */
export function chooseTimelineSelection(
  url: DatacenterUrl,
  page: DatacenterPage | undefined,
  pages: readonly TimelinePage[],
): TimelineSelection {
  const key = pages[0]?.key ?? null;
  const rows = pages.flatMap((timelinePage) => timelinePage.rows);
  if (key?.versions !== undefined) return nothing;
  if (url.key !== "") return selectInHistory(url, { key, rows });
  const row = rows.find(({ id }) => id === url.row) ?? null;
  const [, changeId] = /^(?:added|changed|removed):(.+)$/.exec(url.row ?? "") ?? [];
  // Such a row only stands for its change if the snapshot is gone.
  if (changeId !== undefined)
    return { ...selectSnapshot(row?.change === undefined ? changeId : null), changeId };
  if (url.row !== null && url.row !== url.snapshot)
    return { ...selectSnapshot(url.snapshot), row, rowId: url.row };
  if (page === undefined) return selectSnapshot(url.snapshot);
  const hasDefault = page.steps.length === 0 && page.toRestore?.pick !== "none";
  const snapshotId = url.snapshot ?? (hasDefault ? page.pickedId : null);
  const isSuggested = url.row === null && snapshotId === page.pickedId && isSuggestingRestore(page);
  return { ...selectSnapshot(snapshotId), changeId: isSuggested ? null : snapshotId };
}
