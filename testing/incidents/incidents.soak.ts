import { afterAll, expect, it } from "vitest";
import { startStoryConsul } from "./consul.ts";
import { playStory } from "./play.ts";
import { generateStory, parseStory, type StoryEvent, shrinkStory, toText } from "./story.ts";

const { SOAK_SEED = "1", SOAK_SEEDS = "20", STORY, SHRINK } = process.env;
const seeds = Array.from({ length: Number(SOAK_SEEDS) }, (_, at) => Number(SOAK_SEED) + at);
const stories: [string, StoryEvent[]][] = STORY
  ? STORY.split(",").map((text, at) => [`story ${at + 1}`, parseStory(text)])
  : await Array.fromAsync(seeds, async (seed) => [`seed ${seed}`, await generateStory(seed)]);

const consul = await startStoryConsul();
const counts = new Map<string, number>();
const print = (text: string): boolean => process.stdout.write(`${text}\n`);

afterAll(async () => {
  await consul.stop();
  print(`\nHow ${stories.length} stories ended:`);
  for (const [result, count] of counts) print(`${String(count).padStart(5)} ${result}`);
});

it.each(stories)("%s ends right, or in a limit that the manual names", async (label, story) => {
  const { faults, limits, trace } = await playStory(consul, story);
  const results = [...faults.map((fault) => `FAULT ${fault}`), ...limits.map((limit) => `limit ${limit}`)];
  if (results.length === 0) results.push("right");
  for (const result of results) counts.set(result, (counts.get(result) ?? 0) + 1);
  print(`${label}: ${toText(story)} => ${results.join("; ")}`);
  const [fault] = faults;
  if (fault !== undefined || STORY) print(trace);
  if (fault !== undefined && SHRINK !== "0") {
    const shortest = await shrinkStory(story, async (shorter) =>
      (await playStory(consul, shorter)).faults.includes(fault),
    );
    print(`Its shortest form: STORY='${toText(shortest)}' npm run soak -- incidents`);
  }
  expect(faults).toEqual([]);
});
