import type { Phase } from "#app/_ui/status/phases.tsx";
import type { Shown } from "#app/_ui/status/states.ts";
import { type StateName, states } from "#app/_ui/status/states.ts";
import { formatDuration, formatNumber } from "#app/_ui/text/format.ts";
import { countOf } from "#core/kernel/words.ts";
import type { DrillPhase, DrillReport, DrillRow, DrillState } from "#core/restore/drills/contract.ts";

const stateNames = {
  running: ["running", "Running"],
  passed: ["pass", "Passed"],
  differs: ["warning", "Differences found"],
  failed: ["failed", "Failed"],
  cancelled: ["cancelled", "Cancelled"],
} as const satisfies Record<DrillState, readonly [StateName, string]>;

/** The state of a drill as shown in a row. */
export function drillState(state: DrillState): Shown {
  const [name, word] = stateNames[state];
  return { name, word, tone: states[name].tone };
}

const verdicts = {
  running: "Restore drill running",
  passed: "Restore proven",
  differs: "Restore drill found differences",
  failed: "Restore drill failed",
  cancelled: "Restore drill cancelled",
} as const satisfies Record<DrillState, string>;

/** The sentence that a drill's page opens with. */
export function drillVerdict(state: DrillState): string {
  return verdicts[state];
}

/** What the result means for a restore from this archive. */
export function drillMeaning(row: Pick<DrillRow, "state" | "phase" | "report">): string {
  switch (row.state) {
    case "running":
      return `${drillPhaseWords[row.phase]}. You can close this page.`;
    case "passed":
      return row.report === null
        ? "Consul restored the archive, and all data matches."
        : provenWords(row.report);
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

/** `All 227,163 records came back equal`, or which of them Consul changed on purpose. */
function provenWords(report: DrillReport): string {
  const { equal, wanted, migrated, lost, sampledKeys, sampledEqual } = report;
  const others = [
    ...(migrated > 0 ? [`${formatNumber(migrated)} migrated by this Consul`] : []),
    ...(lost > 0 ? [`${formatNumber(lost)} missing data that Consul drops in every restore`] : []),
    "the rest managed by Consul itself",
  ];
  const records =
    equal === wanted
      ? `All ${countOf(wanted, "record")} match`
      : `${formatNumber(equal)} of ${countOf(wanted, "record")} match, ${others.join(", ")}`;
  if (sampledKeys === 0) return `${records}.`;
  return `${records}. ${formatNumber(sampledEqual)} of ${countOf(sampledKeys, "sampled value")} match byte for byte.`;
}

export const drillPhaseWords = {
  starting: "Starting a temporary Consul server",
  restoring: "Restoring the archive",
  comparing: "Comparing the restored data",
  removing: "Removing the temporary server",
  done: "Finishing",
} as const satisfies Record<DrillPhase, string>;

const steps = ["starting", "restoring", "comparing", "removing"] as const satisfies readonly DrillPhase[];

/** The four steps of a drill that runs. */
export function drillPhases(phase: DrillPhase): Phase[] {
  const at = phase === "done" ? steps.length : steps.indexOf(phase);
  return steps.map((step, index) => ({
    key: step,
    what: drillPhaseWords[step],
    state: index < at ? "done" : index === at ? "run" : "wait",
  }));
}

type Versions = Pick<DrillRow, "consulVersion" | "snapshotVersion" | "sameVersion">;

/** null if the versions are equal. A proof on another version is weaker. */
export function versionWords({ consulVersion, snapshotVersion, sameVersion }: Versions): string | null {
  if (sameVersion !== false) return null;
  return `The drill used Consul ${consulVersion}, the snapshot was taken by ${snapshotVersion}.`;
}

type Proof = {
  state: Exclude<DrillState, "running" | "cancelled">;
  consulVersion: string | null;
  ms: number;
};

/** One line for a snapshot: `Proven restore on Consul 1.21.3, in 4 min 6 s`. */
export function proofWords({ state, consulVersion, ms }: Proof): string {
  const where = consulVersion === null ? "" : ` on Consul ${consulVersion}`;
  return `${verdicts[state]}${where}, in ${formatDuration(ms)}`;
}
