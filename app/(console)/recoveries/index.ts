export { PartialRestoreSummary } from "./_components/partial-restore-summary.tsx";
export { toPartialRestoreBadge } from "./_lib/partial-restore-text.ts";
export { partialRestoreListQuery } from "./queries.ts";
