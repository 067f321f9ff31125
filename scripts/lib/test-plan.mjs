import { Trouble } from "./trouble.mjs";

const sourceSteps = ["unit", "types", "lint", "architecture", "wording", "dead-code", "migrations"];
const slowSteps = ["postgresql-migrations", "build", "integration", "e2e", "postgresql", "other-driver"];

/** The steps of each option of `npm test`. The step `integration` includes the files of `quick`. */
const runs = new Map([
  [undefined, ["packages", "quick", ...sourceSteps]],
  ["--all", ["packages", "drivers", ...sourceSteps, ...slowSteps]],
  ["--long", ["packages", "long"]],
  ["--fast", ["packages", ...sourceSteps]],
]);

export const whatAllAdds =
  "`npm test -- --all` adds the build, the browser tests, PostgreSQL, S3, Azure, and the other tests with real servers.";

/**
 * @template {{ id: string }} Step
 * @param {string[]} args of `npm test`
 * @param {Step[]} steps
 * @returns {{ chosen: Step[], filters: string[] }}
 */
export function planTests([option, ...rest], steps) {
  if (option === "--only") {
    const [id = "", ...filters] = rest;
    const chosen = steps.filter((step) => step.id === id);
    if (chosen.length > 0) return { chosen, filters };
    throw new Trouble(`Unknown step "${id}". Steps: ${steps.map((step) => step.id).join(", ")}.`);
  }
  const ids = runs.get(option);
  if (ids === undefined || rest.length > 0)
    throw new Trouble(
      `Unknown option "${ids ? rest[0] : option}". Use --all, --long, --fast or --only <step> [file].`,
    );
  return { chosen: steps.filter((step) => ids.includes(step.id)), filters: [] };
}
