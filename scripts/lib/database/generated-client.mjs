import { ensureGenerated } from "../install/bootstrap.mjs";

/** Runs before all tests, so that a single file works right after a change of the schema. */
export const setup = ensureGenerated;
