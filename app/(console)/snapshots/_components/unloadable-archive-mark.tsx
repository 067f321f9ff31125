import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";

/** Marks an archive that Consul can't load, or may not, although its checksums are correct. */
export function UnloadableArchiveMark({ problem }: { problem: SnapshotRow["loadProblem"] }) {
  if (problem === null) return null;
  return (
    <span
      title={`${problem.title}. ${problem.detail}`}
      className={problem.isCertain ? "c-bad med" : "c-warn med"}
    >
      {problem.isCertain ? "Consul can't load it" : "Consul may not load it"}
    </span>
  );
}
