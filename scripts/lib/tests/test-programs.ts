import { basename } from "node:path";
import { findProgram, MissingProgram, programsOfThisSystem } from "../../../testing/programs/find-program.ts";
import { type ProgramId, programs } from "../../../testing/programs/programs.ts";
import { say } from "../say.ts";

/**
 * Finds or fetches the programs of a test run.
 *
 * @returns the paths for the tests, the names of Consul and the browser, and how to install each program that couldn't be fetched
 */
export async function fetchPrograms(
  ids: ProgramId[],
): Promise<{ variables: Record<string, string>; missing: string[]; names: string[] }> {
  const variables: Record<string, string> = {};
  const missing: string[] = [];
  const names: string[] = [];
  for (const id of programsOfThisSystem().filter((candidate) => ids.includes(candidate))) {
    try {
      const { path, version } = await findProgram(id, { fetch: true, say });
      variables[programs[id].variable] = path;
      // These two decide how long a run takes, and what it proves.
      if (id === "chromium" || id === "consul") names.push(`${basename(path)} ${version}`);
    } catch (error) {
      if (!(error instanceof MissingProgram)) throw error;
      missing.push(error.message);
    }
  }
  return { variables, missing, names };
}
