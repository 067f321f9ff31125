import fc from "fast-check";
import { afterAll, beforeAll, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { checkCalmDays } from "#testing/simulation/ordinary-calm.ts";
import { story } from "#testing/simulation/ordinary-steps.ts";
import { newModel } from "#testing/simulation/ordinary-truths.ts";
import { startOrdinaryWorld } from "#testing/simulation/ordinary-world.ts";

let consul: SingleServer;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
afterAll(() => consul?.stop());

it("in any order of actions and misfortunes, no archive is lost, every problem is reported, and work resumes", async () => {
  const seed = Number(process.env.NEVER_LOSE_SEED ?? 13);
  const numRuns = Number(process.env.NEVER_LOSE_RUNS ?? 12);
  await fc.assert(
    fc.asyncProperty(story, async (steps) => {
      const world = await startOrdinaryWorld(consul);
      try {
        const { id } = await world.snapkeep.execute("clusters.create", {
          name: "prod",
          addresses: [consul.server.httpAddress],
        });
        const model = newModel(id);
        await fc.asyncModelRun(() => ({ model, real: world }), steps);
        await checkCalmDays(model, world);
      } finally {
        await world.end();
      }
    }),
    {
      seed,
      numRuns,
      endOnFailure: process.env.NEVER_LOSE_SHRINK === undefined,
      ...(process.env.NEVER_LOSE_PATH === undefined ? {} : { path: process.env.NEVER_LOSE_PATH }),
    },
  );
}, 600_000);
