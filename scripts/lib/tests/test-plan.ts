import type { Part } from "../../../testing/parts.ts";
import { ScriptError } from "../script-error.ts";

type PlannedStep = { id: string; after?: string[]; hasFiles?: boolean };

const sourceSteps = ["unit", "types", "lint", "architecture", "wording", "dead-code", "migrations"];
const slowSteps = ["postgresql-migrations", "build", "integration", "e2e", "postgresql"];

/** The steps of each option of `npm test`. The step `integration` includes the files of `quick`. */
const runs = new Map([
  [undefined, ["quick", ...sourceSteps]],
  ["--all", [...sourceSteps, ...slowSteps]],
  ["--long", ["long", "long-e2e"]],
  ["--fast", [...sourceSteps]],
]);

export const whatAllAdds =
  "`npm test -- --all` adds the build, the browser tests, PostgreSQL, S3, Azure, and the other tests with real servers.";

/** @param text such as 2/5 */
function parsePart(text: string): Part {
  const [index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? [];
  if (index >= 1 && index <= count) return { index, count };
  throw new ScriptError(`Unknown option "${text}". To run the second of five parts, use 2/5.`);
}

/**
 * Every part gets its share of the test files, and whatever they wait for. The other steps only run in the first part.
 */
function selectStepsOfLaterPart<Step extends PlannedStep>(steps: Step[]): Step[] {
  const needed = steps.flatMap((step) => (step.hasFiles ? [step.id, ...(step.after ?? [])] : []));
  return steps.filter((step) => needed.includes(step.id));
}

/** Gets the arguments of `npm test`. */
export function planTests<Step extends PlannedStep>(
  [option, ...rest]: string[],
  steps: Step[],
): { chosen: Step[]; filters: string[]; part: Part | null } {
  if (option === "--only") {
    const [id = "", ...filters] = rest;
    const chosen = steps.filter((step) => step.id === id);
    if (chosen.length > 0) return { chosen, filters, part: null };
    throw new ScriptError(`Unknown step "${id}". Steps: ${steps.map((step) => step.id).join(", ")}.`);
  }
  const ids = runs.get(option);
  const [partText, unknown] = rest;
  if (ids === undefined || unknown !== undefined)
    throw new ScriptError(
      `Unknown option "${ids ? unknown : option}". Use --all, --long, --fast or --only <step> [file].`,
    );
  const part = partText === undefined ? null : parsePart(partText);
  const chosen = steps.filter((step) => ids.includes(step.id));
  return {
    chosen: part === null || part.index === 1 ? chosen : selectStepsOfLaterPart(chosen),
    filters: [],
    part,
  };
}
