export { buildDifferencesHref } from "#app/_client/restore-url.ts";
export { SnapshotDifferences } from "./_components/snapshot-differences.tsx";
