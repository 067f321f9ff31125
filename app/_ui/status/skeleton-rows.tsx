import { Panel } from "../layout/panel.tsx";
import css from "./skeleton-rows.module.css";

const widths = [68, 112, 92, 60, 128, 76, 52];

/** Gray placeholder rows of the final height. Invisible for the first 300 ms. */
export function SkeletonList({ rows = 6, height = 34 }: { rows?: number; height?: number }) {
  return (
    <div className={`${css.list} ${css.late}`} aria-hidden>
      {Array.from({ length: rows }, (_, row) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: placeholders have no identity
        <div key={row} className={css.line} style={{ height }}>
          <Bar index={row} />
          <Bar index={row + 2} />
          <span className="grow" />
          <Bar index={row + 4} />
        </div>
      ))}
    </div>
  );
}

/** Panels of placeholder rows, in the shape of a page that loads. */
export function SkeletonPanels({ shape }: { shape: readonly (readonly [rows: number, height: number])[] }) {
  return shape.map(([rows, height]) => (
    <Panel key={`${rows} ${height}`} aria-busy="true">
      <SkeletonList rows={rows} height={height} />
    </Panel>
  ));
}

function Bar({ index }: { index: number }) {
  return (
    <span
      className={css.bar}
      style={{ width: Math.min(widths[index % widths.length] ?? 80, 120), maxWidth: "100%" }}
    />
  );
}
