import * as fc from "fast-check";
import { it } from "vitest";
import { createStoryArbitrary, playKilledRestore } from "#testing/fixtures/killed-restore-story.ts";
import { isSoaking } from "#testing/seed.ts";

// Each story waits up to a minute for Consul to reap nodes. The long step has more of them, and the earlier points.
it.concurrent.each(["empty", "live"] as const)(
  "a restore onto %s servers that is killed before Consul's response has succeeded, whatever the agents do",
  { timeout: isSoaking ? 1_800_000 : 300_000 },
  (target) =>
    fc.assert(fc.property(createStoryArbitrary([target], ["applied"]), playKilledRestore), {
      numRuns: 1,
      endOnFailure: !isSoaking,
    }),
);
