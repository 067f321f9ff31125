import { pageFill } from "#app/_ui/layout/page-fill.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";

/** Placeholder rows of the final height. */
export function HistoryRowsSkeleton() {
  return (
    <Panel className={pageFill} aria-busy="true">
      <span className="sr-only" role="status">
        Loading snapshots
      </span>
      <SkeletonList rows={12} />
    </Panel>
  );
}
