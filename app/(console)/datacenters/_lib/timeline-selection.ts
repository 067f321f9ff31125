import type { DatacenterUrl } from "#app/_client/url/datacenter-url.ts";
import type { DatacenterPage, TimelinePage, TimelineRow } from "#core/monitoring/datacenters/contract.ts";
import { isIncident } from "./incident.ts";

/** What the rail beside the timeline shows. All is null while the steps for a lost leader take its place, or if the user has to choose. */
export type TimelineSelection = {
  /** The snapshot of the rail's lower part. For a change, it is the one that includes it. */
  snapshotId: string | null;
  /** The snapshot whose summary of changes is shown. */
  changeId: string | null;
  /** The selected row, unless it is a snapshot's: a loss, lost writes, or a step in the history of the keys that start with the search. */
  row: TimelineRow | null;
  /** Tells the server which missing records to preselect. */
  rowId: string | null;
  /** The snapshot whose missing records are listed. In such a history, it can be the one before the change. */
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

/** The status points to a snapshot to restore, so an undo isn't the page's main action. */
export const isSuggestingRestore = (page: DatacenterPage): boolean =>
  isIncident(page) || (page.toRestore !== null && page.toRestore.pick !== "latest");

/** Until the user selects a row, the last snapshot that has all of these keys. */
function selectInHistory(
  url: DatacenterUrl,
  { key, rows }: Pick<TimelinePage, "key" | "rows">,
): TimelineSelection {
  const row = rows.find(({ id }) => id === url.row);
  if (row?.change?.before == null) return selectSnapshot(url.snapshot ?? key?.snapshotId ?? null);
  const { snapshotId } = row.change;
  const isDeletion = row.kind === "removed" || row.snapshotId === key?.snapshotId;
  const missingFromId = isDeletion ? row.snapshotId : snapshotId;
  return { snapshotId, changeId: null, row, rowId: url.row, missingFromId };
}

/** The user's choice, or else the server's snapshot. Only a selected row shows its change, because the latest may be good. */
export function chooseTimelineSelection(
  url: DatacenterUrl,
  page: DatacenterPage | undefined,
  pages: readonly TimelinePage[],
): TimelineSelection {
  const key = pages[0]?.key ?? null;
  const rows = pages.flatMap((timelinePage) => timelinePage.rows);
  if (key?.versions !== undefined || key?.folder != null) return nothing;
  if (url.key !== "") return selectInHistory(url, { key, rows });
  const row = rows.find(({ id }) => id === url.row) ?? null;
  const [, changeId] = /^(?:added|changed|removed):(.+)$/.exec(url.row ?? "") ?? [];
  // Such a row only stands for its change if the snapshot is gone.
  if (changeId !== undefined)
    return { ...selectSnapshot(row?.change === undefined ? changeId : null), changeId };
  if (url.row !== null && url.row !== url.snapshot)
    return { ...selectSnapshot(url.snapshot), row, rowId: url.row };
  if (url.snapshot !== null) return { ...selectSnapshot(url.snapshot), changeId: url.row };
  const hasDefault = page !== undefined && page.steps.length === 0 && page.toRestore?.pick !== "none";
  return selectSnapshot(hasDefault ? page.pickedId : null);
}
