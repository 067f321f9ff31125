import type { Inspection } from "#core/engine/archive/index.ts";
import { describeSameVersionLoadProblem } from "#core/engine/archive/loadable/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { loadProblem, type SnapshotRow } from "../contract.ts";

const storedProblem = defineStoredJson("why Consul may not load a snapshot", loadProblem);

/**
 * A text about records that the Consul that wrote them can't load again. It can be saved, because that version never
 * changes.
 */
export function toLoadProblemColumn(
  inspection: Inspection | null,
  consulVersion: string | null,
): { loadProblemJson: string | null } {
  const problem = describeSameVersionLoadProblem(inspection?.loadFaults ?? [], consulVersion);
  return { loadProblemJson: problem === null ? null : JSON.stringify(problem) };
}

export function toLoadProblem(json: string | null): SnapshotRow["loadProblem"] {
  if (json === null) return null;
  return storedProblem.readOr(json, {
    isCertain: false,
    title: "Consul may not load this snapshot",
    detail: "Snapkeep found a problem in the archive, but can't read the stored description.",
    todo: "Run a restore drill.",
  });
}
