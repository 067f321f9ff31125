import { IconFlask2 } from "@tabler/icons-react";
import { describeDrillMark, drillMarks, type SnapshotDrill } from "../_lib/drill-marks.ts";

/** A passed drill is a gray icon with a tooltip; differences and failures are text. Empty without a drill. */
export function DrillMark({ drill }: { drill: SnapshotDrill | null }) {
  if (drill === null) return null;
  const words = describeDrillMark(drill);
  if (drill.state === "passed") {
    return (
      <span title={words} className="t3">
        <IconFlask2 size={14} role="img" aria-label={words} style={{ verticalAlign: -2 }} />
      </span>
    );
  }
  return (
    <span title={words} className={drill.state === "failed" ? "c-bad med" : "c-warn med"}>
      {drillMarks[drill.state].word}
    </span>
  );
}
