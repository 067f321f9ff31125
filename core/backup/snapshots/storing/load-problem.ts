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

// Earlier versions took every server for Community Edition, so they stored an Enterprise snapshot's own sameness groups
// as a problem. These are their sentences. Other problems of the same snapshot still apply.
const samenessDetail =
  /(?:The snapshot contains sameness groups|Sameness groups are there), .*?(?:rejects these entries(?: since 1\.16)?|refuses every entry of it)\. ?/;
const samenessFix = "Delete these entries: consul config delete -kind sameness-group -name <name>. ";

export function toLoadProblem(json: string | null): SnapshotRow["loadProblem"] {
  if (json === null) return null;
  const problem = storedProblem.readOr(json, {
    isCertain: false,
    title: "Consul may not load this snapshot",
    detail: "Snapkeep found a problem in the archive, but can't read the stored description.",
    todo: "Run a restore drill.",
  });
  if (!samenessDetail.test(problem.detail)) return problem;
  const detail = problem.detail.replace(samenessDetail, "").trim();
  return detail === "" ? null : { ...problem, detail, todo: problem.todo.replace(samenessFix, "") };
}
