import { expect, it } from "vitest";
import { openContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { createTestIndexSource, createTestKvRecord, makeIndex } from "#testing/data/contents-index.ts";
import { readKeyPresence } from "./key-presence.ts";
import { describePresenceLimit } from "./limit-text.ts";

it.each([
  [20_000, ""],
  [20_001, "Only 20,000 of its 20,001 keys were checked."],
])("says what wasn't looked up in a folder of %i keys", async (length, text) => {
  const records = Array.from({ length }, (_, at) => createTestKvRecord(`app/${at}`));
  const index = await openContentsIndex(createTestIndexSource(makeIndex(records)), {});
  expect(describePresenceLimit(await readKeyPresence(index, "app/", () => true))).toBe(text);
});
