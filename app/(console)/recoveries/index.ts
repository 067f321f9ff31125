export {
  formatSelectedItemCount,
  listSelectionLabels,
  toPartialRestoreBadge,
} from "./_lib/partial-restore-text.ts";
export { partialRestoreListQuery } from "./queries.ts";
