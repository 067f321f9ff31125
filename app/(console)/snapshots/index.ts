export { renderSnapshotLeader, renderSnapshotStaleness } from "./_components/history/cells.tsx";
export { LatestSnapshots } from "./_components/history/latest-snapshots.tsx";
export { TakeHost } from "./_components/take/take-host.tsx";
export { formatStalenessBadge } from "./_lib/staleness-badge.ts";
export { openTakeDialog, showTakeProgress } from "./_lib/take-store.ts";
export { openUploadDialog } from "./_lib/upload-store.ts";
export { usePinSnapshot } from "./_lib/use-snapshot-actions.tsx";
export { takeSnapshot } from "./actions.ts";
