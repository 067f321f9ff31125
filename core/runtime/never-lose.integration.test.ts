import fc from "fast-check";
import { afterAll, beforeAll, describe, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { checkCalmDays } from "#testing/simulation/ordinary-calm.ts";
import { stories } from "#testing/simulation/ordinary-steps.ts";
import { newModel } from "#testing/simulation/ordinary-truths.ts";
import { startOrdinaryWorld } from "#testing/simulation/ordinary-world.ts";

let consul: SingleServer;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
afterAll(() => consul?.stop());

const seed = Number(process.env.NEVER_LOSE_SEED ?? 13);
const numRuns = Number(process.env.NEVER_LOSE_RUNS ?? 1);
const told = fc.sample(stories, { seed, numRuns, unbiased: true }).flat();

describe("in any order of actions and misfortunes, no archive is lost, every problem is reported, and work resumes", () => {
  it.each(told.map((steps) => ({ steps })))(
    "story %$",
    async ({ steps }) => {
      const world = await startOrdinaryWorld(consul);
      const begun: string[] = [];
      try {
        const { id } = await world.snapkeep.execute("clusters.create", {
          name: "prod",
          addresses: [consul.server.httpAddress],
        });
        const model = newModel(id);
        for (const { name, run } of [...steps, { name: "calm days", run: checkCalmDays }]) {
          begun.push(name);
          await run(model, world);
        }
      } catch (cause) {
        throw new Error(`Failed in the last of these steps:\n${begun.join("\n")}`, { cause });
      } finally {
        await world.end();
      }
    },
    600_000,
  );
});
