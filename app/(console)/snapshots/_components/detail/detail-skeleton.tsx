import { Panel } from "#app/_ui/layout/panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";

/** Placeholders of the final size. */
export function SnapshotDetailSkeleton() {
  return (
    <>
      <span className="sr-only" role="status">
        Loading snapshot
      </span>
      <div style={{ height: 52 }} aria-hidden />
      <Panel aria-busy="true">
        <SkeletonList rows={1} height={72} />
      </Panel>
      <Panel aria-hidden>
        <SkeletonList rows={14} height={28} />
      </Panel>
    </>
  );
}
