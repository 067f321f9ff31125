export { RestoreButtons } from "./_components/later.tsx";
export { PartialRestoreSummary } from "./_components/partial-restore-summary.tsx";
export { Tray } from "./_components/tray.tsx";
export {
  type Choice,
  parsePrefixPattern,
  toFolderChoice,
  toKeyChoice,
  toRecordChoice,
} from "./_lib/choices.ts";
export { toPartialRestoreBadge } from "./_lib/partial-restore-words.ts";
export { isRestorable } from "./_lib/restorable.ts";
export { partialRestoreListQuery } from "./queries.ts";
