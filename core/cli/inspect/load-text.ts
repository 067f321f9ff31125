import type { Inspection } from "#core/engine/archive/index.ts";
import { describeSameVersionLoadProblem, findSnapshotVersion } from "#core/engine/archive/loadable/index.ts";
import { escapeForTerminal } from "../terminal/escape.ts";

/** Why the Consul that wrote a snapshot can't load it, or null. */
export const describeLoadProblem = (inspection: Inspection) =>
  describeSameVersionLoadProblem(inspection.loadFaults, findSnapshotVersion(inspection));

export async function writeLoadProblem(
  write: (text: string) => Promise<void> | undefined,
  inspection: Inspection,
): Promise<void> {
  const problem = describeLoadProblem(inspection);
  if (problem === null) return;
  const { title, detail, todo } = problem;
  await write(
    `\n  Warning: ${escapeForTerminal(title)}.\n  ${escapeForTerminal(detail)}\n  ${escapeForTerminal(todo)}\n`,
  );
}
