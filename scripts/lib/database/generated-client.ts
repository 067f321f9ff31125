import { ensureGenerated } from "../install/bootstrap.ts";

/** Runs before all tests, so that a single file works right after a change of the schema. */
export const setup = ensureGenerated;
