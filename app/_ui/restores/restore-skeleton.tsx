import { Panel } from "../layout/panel.tsx";
import { SkeletonList } from "../status/skeleton-rows.tsx";
import layout from "./restore-page.module.css";

export function RestoreSkeleton() {
  return (
    <>
      <span className="sr-only" role="status">
        Loading restore
      </span>
      <div style={{ height: 32 }} aria-hidden />
      <div className={layout.grid} aria-hidden>
        <Panel>
          <SkeletonList height={44} />
        </Panel>
        <Panel>
          <SkeletonList rows={4} height={44} />
        </Panel>
      </div>
    </>
  );
}
