import { expect, it } from "vitest";
import { describeRetentionEffect } from "./effect-note.tsx";

it("limits the time for changing the rules to the hour, also if holds last longer", () => {
  const effect = { deleted: 3, freedBytes: 3_000, kept: 7, held: 5 };
  expect(describeRetentionEffect({ effect, isChanged: true, words: ["snapshot", "snapshots"] }).text).toBe(
    "7 will be kept. 5 of them will be deleted once their holds end. You can change the rules during that hour.",
  );
});
