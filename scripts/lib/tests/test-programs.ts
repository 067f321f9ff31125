// @ts-nocheck
import { findProgram, MissingProgram, programsOfThisSystem } from "../../../testing/programs/find-program.ts";
import { programs } from "../../../testing/programs/programs.ts";
import { say } from "../say.ts";

/**
 * Finds or fetches the programs of a test run.
 *
 * @param {string[]} ids
 * @returns {Promise<{ variables: Record<string, string>, missing: string[] }>} the paths for the tests, and how to
 * install each program that couldn't be fetched
 */
export async function fetchPrograms(ids) {
  /** @type {Record<string, string>} */
  const variables = {};
  /** @type {string[]} */
  const missing = [];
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
