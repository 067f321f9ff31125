export { PartialRestoreSummary } from "./_components/partial-restore-summary.tsx";
export { toPartialRestoreBadge } from "./_lib/partial-restore-words.ts";
export { partialRestoreListQuery } from "./queries.ts";
