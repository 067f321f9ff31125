// The shortest story of each fault that was fixed, unless a test next to the code tells it. `npm run soak -- incidents`
// looks for new ones.
import { afterAll, expect, it } from "vitest";
import { startStoryConsul } from "./consul.ts";
import type { Limit } from "./limits.ts";
import { playStory } from "./play.ts";
import { parseStory } from "./story.ts";

const consul = await startStoryConsul();
afterAll(consul.stop);

it.each<[string, string, Limit[]]>([
  ["a repair with the night's file doesn't hide a rotated password", "drop fixByFile:7", []],
  ["a repair after a wipe doesn't hide a revocation", "wipe revoke hour fixByFile", []],
  ["a hotfix outlasts the review of both offers", "drop! hotfix fixByFile:7", []],
  ["an outage doesn't put the wreck in the place of the complete snapshot", "wipe outage fixByFile:7", []],
  [
    "a restore onto new servers doesn't hide a revocation",
    "wipe revoke hour rebuild",
    ["revokedAfterSnapshot"],
  ],
  ["a proof reaches the channel while the outage's alert is open", "oldDisk! hour", []],
  ["an older disk doesn't get the wreck offered", "wipe oldDisk", []],
  ["the next loss doesn't bring the old values back", "oldFile hour follow drop", []],
  ["retention keeps the snapshot of an offer that has expired", "oldFile day:9", ["ignoredOffer"]],
  ["the main button takes the snapshot that an alert waits for", "rebuild follow oldDisk fixByFile:8", []],
  ["an older disk doesn't get a folder deleted that was lost with a token", "revoke:6 drop:3 oldDisk", []],
  ["an older disk doesn't get a later deploy deleted", "oldDisk deploy", []],
  ["a full restore's preview shows the config entry that it reverts", "oldDisk configure:7! wipe", []],
  [
    "an old file's values don't look newer than a hotfix on new servers",
    "rebuild hotfix:9 fixByImport oldFile",
    [],
  ],
  ["defaults for all keys before any check are a loss", "dropAndRestart:7", ["untilNextSnapshot"]],
  ["a deploy into a lost folder doesn't excuse its neighbour", "dropBesideDeploy:4 dropBesideDeploy:6", []],
  ["a token that follows its policy works again", "dropPolicy", []],
  ["an undo brings the defaults back into their loss", "drop defaults:5 followAndUndo:5", []],
  ["Snapkeep's own restore is no hotfix", "oldFile hour wipe", []],
])("%s: %s", async (_, story, limits) => {
  const { trace, ...ending } = await playStory(consul, parseStory(story));
  expect(ending, trace).toEqual({ faults: [], limits });
});
