export { SnapshotDifferences } from "./_components/snapshot-differences.tsx";
