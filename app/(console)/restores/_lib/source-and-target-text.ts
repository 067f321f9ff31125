import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import type { PreflightView } from "#core/restore/full/contract.ts";

const formatIndex = (raftIndex: number | null): string =>
  raftIndex === null ? "" : `index ${formatNumber(raftIndex)}`;
const joinFacts = (facts: readonly string[]): string => facts.filter((fact) => fact !== "").join(", ");

export const formatRestoreSourceFacts = (
  snapshot: Pick<PreflightView["snapshot"], "raftIndex" | "archiveBytes">,
): string => joinFacts([formatIndex(snapshot.raftIndex), formatBytes(snapshot.archiveBytes)]);

export function formatRestoreTargetFacts({
  leader,
  leaderName,
  problem,
  raftIndex,
  consulVersion,
}: PreflightView["target"]): string {
  if (leader === null) return problem ?? "no leader";
  // Two clusters can have the same node names, so the address says where the restore goes.
  return joinFacts([
    leaderName === undefined ? `leader ${leader}` : `leader ${leaderName} (${leader})`,
    formatIndex(raftIndex),
    consulVersion === null ? "" : `Consul ${consulVersion}`,
  ]);
}
