import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { workerNames } from "#core/kernel/workers/worker-names.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { runPeriodically } from "#testing/periodic-rounds.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { isSoaking } from "#testing/seed.ts";
import { bucketStory, checkAllArchives } from "#testing/simulation/bucket-steps.ts";
import { startBucketWorld } from "#testing/simulation/bucket-world.ts";
import { liveCalmMonth, liveMonthWithoutSchedule, octoberMs } from "#testing/simulation/calm-month.ts";
import { checkCalmDays } from "#testing/simulation/ordinary-calm.ts";
import { stories } from "#testing/simulation/ordinary-steps.ts";
import { newModel } from "#testing/simulation/ordinary-truths.ts";
import { startOrdinaryWorld } from "#testing/simulation/ordinary-world.ts";
import { isOnPostgresql } from "#testing/test-records.ts";

runPeriodically(...workerNames);

/** CI plays one story on PostgreSQL. `npm test -- --long` runs the whole file there. */
const playsAll = !isOnPostgresql || process.env.TEST_LONG === "1";

let consul: SingleServer;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
afterAll(() => consul?.stop());

const sampledStories = (await fc.sample(fc.noBias(stories), { numRuns: 1 })).flat();
type Story = (typeof sampledStories)[number];
type Failure = { begun: string[]; cause: unknown };

async function play(steps: Story): Promise<Failure | null> {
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
    return null;
  } catch (cause) {
    return { begun, cause };
  } finally {
    await world.end();
  }
}

/** Removes shorter and shorter sequences of steps, as long as the story still fails in the same step. */
async function shrink(story: Story, first: Failure): Promise<Failure> {
  let steps = story.slice(0, first.begun.length);
  let shortest = first;
  for (let length = steps.length >> 1; length > 0; length >>= 1) {
    for (let start = steps.length - length; start >= 0; start -= length) {
      const fewer = steps.toSpliced(start, length);
      const failure = await play(fewer);
      if (failure === null || failure.begun.at(-1) !== first.begun.at(-1)) continue;
      steps = fewer;
      shortest = failure;
    }
  }
  return shortest;
}

describe("in any order of actions and faults, no archive is lost, every problem is reported, and work resumes", () => {
  it.each((playsAll ? sampledStories : sampledStories.slice(0, 1)).map((steps) => ({ steps })))(
    "story %$",
    async ({ steps }) => {
      const failure = await play(steps);
      if (failure === null) return;
      const { begun, cause } = isSoaking ? await shrink(steps, failure) : failure;
      throw new Error(`Failed in the last of these steps:\n${begun.join("\n")}`, { cause });
    },
    isSoaking ? 7_200_000 : 1_200_000,
  );
});

if (playsAll)
  describe("with a bucket that has versions", () => {
    let s3: S3Server;
    beforeAll(async () => {
      s3 = await startS3Server();
    });
    afterAll(() => s3?.stop());

    it("no archive is lost, and no alert is resolved while its fault lasts", async () => {
      const world = await startBucketWorld(consul, s3, "all in the bucket");
      onTestFinished(world.end);
      for (const step of (await fc.sample(fc.noBias(bucketStory), { numRuns: 1 })).flat()) await step(world);
      await checkAllArchives(world);
    });

    it("a calm month of daily snapshots through the API sends no message", async () => {
      const world = await startBucketWorld(consul, s3, "as suggested");
      onTestFinished(world.end);
      await liveMonthWithoutSchedule(world);
      expect(world.messages).toEqual([]);
    }, 1_200_000);

    it.each(["quarter", "hourly", "daily", "weekly"] as const)(
      "a calm month with the setup's plan and the preset %s sends no message",
      async (repeat) => {
        const world = await startBucketWorld(consul, s3, "as suggested", octoberMs);
        onTestFinished(world.end);
        await liveCalmMonth(world, repeat);
        expect(world.messages).toEqual([]);
      },
      isSoaking ? 7_200_000 : 1_200_000,
    );
  });
