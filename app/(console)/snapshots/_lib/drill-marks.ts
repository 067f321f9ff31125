import type { StateName } from "#app/_ui/status/states.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";

export type SnapshotDrill = NonNullable<SnapshotRow["drill"]>;

/** The result of a snapshot's latest drill. */
export const drillMarks = {
  passed: { state: "pass", word: "Drill passed" },
  differs: { state: "warning", word: "Drill found differences" },
  failed: { state: "failed", word: "Drill failed" },
} as const satisfies Record<SnapshotDrill["state"], { state: StateName; word: string }>;

/** For the tooltip and screen readers: the drill's result and its Consul version. */
export function describeDrillMark({ state, consulVersion }: SnapshotDrill): string {
  const words = state === "passed" ? "Restore proven by a drill" : drillMarks[state].word;
  return consulVersion === null ? words : `${words} on Consul ${consulVersion}`;
}
