import { countRecords } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { fewerLine } from "./fewer-line.ts";
import type { CheckResult } from "./line.ts";
import { loadFaultsIn, wayBackLine } from "./load-line.ts";
import { findWorkloadImpact } from "./workloads.ts";
import { workloadLines } from "./workloads-line.ts";

/** The checks that need a snapshot of the target's live data. */
export async function liveLines(question: {
  snapshot: ContentsIndex;
  live: ContentsIndex;
  datacenter: string;
  targetVersion: string | null;
  /** The cluster's setting for alerts about removed records. */
  removalPercent?: number;
  nowMs: number;
}): Promise<CheckResult[]> {
  const { snapshot, live, datacenter, targetVersion, removalPercent, nowMs } = question;
  const counts = { snapshot: await countRecords(snapshot), live: await countRecords(live) };
  // Even if alerts are disabled, the restore can be a mistake.
  const fewer = fewerLine(datacenter, counts, removalPercent || 50);
  return [
    wayBackLine(loadFaultsIn(live), targetVersion),
    ...(fewer === null ? [] : [fewer]),
    ...workloadLines(await findWorkloadImpact(question, nowMs)),
  ];
}
