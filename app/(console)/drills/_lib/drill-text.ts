import type { Phase } from "#app/_ui/status/phases.tsx";
import { type BadgeSpec, type StateAndWord, toBadgeSpec } from "#app/_ui/status/states.ts";
import { formatDuration, formatNumber } from "#app/_ui/text/format.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { DrillPhase, DrillReport, DrillRow, DrillState } from "#core/restore/drills/contract.ts";

const stateNames = {
  running: ["running", "Running"],
  passed: ["pass", "Passed"],
  differs: ["warning", "Differences found"],
  failed: ["failed", "Failed"],
  cancelled: ["cancelled", "Cancelled"],
} as const satisfies Record<DrillState, StateAndWord>;

/** The state of a drill as shown in a row. */
export function toDrillBadge(state: DrillState): BadgeSpec {
  return toBadgeSpec(stateNames[state]);
}

const verdicts = {
  running: "Restore drill running",
  passed: "Restore proven",
  differs: "Restore drill found differences",
  failed: "Restore drill failed",
  cancelled: "Restore drill cancelled",
} as const satisfies Record<DrillState, string>;

/** The sentence that a drill's page opens with. */
export function formatDrillTitle(state: DrillState): string {
  return verdicts[state];
}

/** What the result means for a restore from this archive. */
export function explainDrillResult(row: Pick<DrillRow, "state" | "report">): string {
  switch (row.state) {
    case "running":
      return "You can close this page.";
    case "passed":
      return row.report === null
        ? "Consul restored the archive, and all data matches."
        : describeMatchingRecords(row.report);
    case "differs":
      return "Consul restored the archive, but some data is different.";
    case "failed":
      return "This drill doesn't prove that the archive can be restored.";
    case "cancelled":
      return "The drill ended before it had a result.";
    default:
      return row.state satisfies never;
  }
}

/** `All 227,163 records match.`, or which of them Consul changed on purpose. */
function describeMatchingRecords({ equal, wanted, migrated, lost }: DrillReport): string {
  if (equal === wanted) return `All ${formatCountWithNoun(wanted, "record")} match.`;
  return [
    `${formatNumber(equal)} of ${formatCountWithNoun(wanted, "record")} match.`,
    ...(migrated > 0 ? [`This Consul version migrated ${formatCountWithNoun(migrated, "record")}.`] : []),
    ...(lost > 0
      ? [`${formatCountWithNoun(lost, "record")} lost data that Consul drops in every restore.`]
      : []),
    "Consul manages the others itself.",
  ].join(" ");
}

export const drillPhaseLabels = {
  starting: "Starting a temporary Consul server",
  restoring: "Restoring the archive",
  comparing: "Comparing the restored data",
  removing: "Removing the temporary server",
  done: "Finishing",
} as const satisfies Record<DrillPhase, string>;

const steps = ["starting", "restoring", "comparing", "removing"] as const satisfies readonly DrillPhase[];

/** The four steps of a drill that runs. */
export function listDrillPhases(phase: DrillPhase): Phase[] {
  const at = phase === "done" ? steps.length : steps.indexOf(phase);
  return steps.map((step, index) => ({
    key: step,
    what: drillPhaseLabels[step],
    state: index < at ? "done" : index === at ? "run" : "wait",
  }));
}

type Versions = Pick<DrillRow, "consulVersion" | "snapshotVersion" | "sameVersion">;

/** null if the versions are equal. A proof on another version is weaker. */
export function describeDrillVersionMismatch({
  consulVersion,
  snapshotVersion,
  sameVersion,
}: Versions): string | null {
  if (sameVersion !== false) return null;
  return `The drill used Consul ${consulVersion}, but the snapshot is from Consul ${snapshotVersion}.`;
}

type Proof = {
  state: Exclude<DrillState, "running" | "cancelled">;
  consulVersion: string | null;
  ms: number;
};

/** One line for a snapshot: `Restored on Consul 1.21.3 in 4 min 6 s`. */
export function summarizeDrillResult({ state, consulVersion, ms }: Proof): string {
  const versionText = consulVersion === null ? "" : ` on Consul ${consulVersion}`;
  const durationText = formatDuration(ms);
  return state === "passed"
    ? `Restored${versionText} in ${durationText}`
    : `${verdicts[state]}${versionText} after ${durationText}`;
}
