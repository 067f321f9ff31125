import type { LoadFault } from "./contract.ts";
import { getLoadRule, judgeLoadOnSourceVersion } from "./verdict.ts";

type LoadFaultTexts = {
  /** The problem with the names of the records, in complete sentences. */
  readonly detail: string;
  /** How to fix it in the cluster with these records, or null if a cluster can't have such records. */
  readonly fix: string | null;
};

export function describeLoadFaults(faults: readonly LoadFault[]): LoadFaultTexts {
  const fixes = faults.map((fault) => getLoadRule(fault).fix).filter((fix) => fix !== null);
  return { detail: faults.map(toSentences).join(" "), fix: fixes.length === 0 ? null : fixes.join(" ") };
}

/** A snapshot that its own Consul can't restore, although it was saved without an error. */
type OwnLoadProblem = {
  /** False where its version isn't known, or the rule is a guess. */
  readonly isCertain: boolean;
  /** "Consul 1.8.7 can't load this snapshot again" */
  readonly title: string;
  readonly detail: string;
  readonly todo: string;
};

/**
 * @param consulVersion of the servers that wrote the snapshot, or null if unknown.
 * @returns null if that version can load it, as far as the rules know.
 */
export function describeSameVersionLoadProblem(
  faults: readonly LoadFault[],
  consulVersion: string | null,
): OwnLoadProblem | null {
  const { stops, mayStop } = judgeLoadOnSourceVersion(faults, consulVersion);
  const isCertain = stops.length > 0;
  const relevantFaults = isCertain ? stops : mayStop;
  if (relevantFaults.length === 0) return null;
  const { detail, fix } = describeLoadFaults(relevantFaults);
  const consul = consulVersion === null ? "Consul" : `Consul ${consulVersion}`;
  return {
    isCertain,
    title: `${consul} ${isCertain ? "can't" : "may not be able to"} load this snapshot again`,
    detail,
    todo:
      fix === null
        ? "Take another snapshot, or use a partial restore."
        : `In the source cluster: ${fix} Then take a new snapshot.`,
  };
}

function toSentences(fault: LoadFault): string {
  const { title, because } = getLoadRule(fault);
  const more = fault.count - fault.records.length;
  const count = more > 0 ? `${fault.count.toLocaleString("en-US")} records, first: ` : "";
  return `${title} (${count}${fault.records.join(", ")}). ${because}`;
}
