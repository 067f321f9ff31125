// Runs before each test file. Property tests try the same cases in every run, unless `npm run soak` chooses a seed.
import * as fc from "fast-check";

/** Shrinking a case that needs real servers takes minutes, so only a soak does it. */
export const isSoaking = Boolean(process.env.SOAK_SEED);

fc.configureGlobal({ seed: isSoaking ? Number(process.env.SOAK_SEED) : 13 });
