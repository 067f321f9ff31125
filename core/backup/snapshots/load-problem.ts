import type { Inspection } from "#core/engine/archive/index.ts";
import { describeOwnLoad } from "#core/engine/archive/loadable/index.ts";
import { loadProblem, type SnapshotRow } from "./contract.ts";

/**
 * A text about records that the Consul that wrote them can't load again. It can be saved, because that version never
 * changes.
 */
export function loadProblemColumn(
  inspection: Inspection | null,
  consulVersion: string | null,
): { loadProblemJson: string | null } {
  const found = describeOwnLoad(inspection?.loadFaults ?? [], consulVersion);
  return { loadProblemJson: found === null ? null : JSON.stringify(found) };
}

export function toLoadProblem(json: string | null): SnapshotRow["loadProblem"] {
  return json === null ? null : loadProblem.parse(JSON.parse(json));
}
