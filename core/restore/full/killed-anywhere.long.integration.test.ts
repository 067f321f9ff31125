import * as fc from "fast-check";
import { it } from "vitest";
import {
  createStoryArbitrary,
  killPoints,
  playKilledRestore,
} from "#testing/fixtures/killed-restore-story.ts";
import { isSoaking } from "#testing/seed.ts";

it(
  "a restore that is killed at any point gets a result that agrees with Consul",
  { timeout: 3_600_000 },
  () =>
    fc.assert(fc.property(createStoryArbitrary(["empty", "live"], killPoints), playKilledRestore), {
      // A soak repeats this file for each of its seeds.
      numRuns: isSoaking ? 3 : 12,
      endOnFailure: !isSoaking,
      plugins: [fc.defaultReporter({ includeErrorInReport: true })],
    }),
);
