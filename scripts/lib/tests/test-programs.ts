import { findProgram, MissingProgram, programsOfThisSystem } from "../../../testing/programs/find-program.ts";
import { type ProgramId, programs } from "../../../testing/programs/programs.ts";
import { say } from "../say.ts";

/**
 * Finds or fetches the programs of a test run.
 *
 * @returns the paths for the tests, and how to install each program that couldn't be fetched
 */
export async function fetchPrograms(
  ids: ProgramId[],
): Promise<{ variables: Record<string, string>; missing: string[] }> {
  const variables: Record<string, string> = {};
  const missing: string[] = [];
  for (const id of programsOfThisSystem().filter((candidate) => ids.includes(candidate))) {
    try {
      variables[programs[id].variable] = (await findProgram(id, { fetch: true, say })).path;
    } catch (error) {
      if (!(error instanceof MissingProgram)) throw error;
      missing.push(error.message);
    }
  }
  return { variables, missing };
}
