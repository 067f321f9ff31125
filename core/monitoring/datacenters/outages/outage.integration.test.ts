// Each survivor and each way out once. `outage.long.integration.test.ts` has the other six combinations.
import { expect, it } from "vitest";
import { playOutage, type SurvivorState, type WayOut } from "#testing/fixtures/outage-story.ts";

it.each<[SurvivorState, WayOut, object]>([
  ["current", "new_servers", { offer: "new_servers", late: "yes", after: null }],
  ["behind", "peers", { offer: "behind", late: null, after: "yes" }],
  ["restarted", "start", { offer: null, late: "yes", after: "yes" }],
])("a %s survivor and the step %s leave no saved write behind", async (state, wayOut, end) => {
  expect(await playOutage(state, wayOut)).toEqual({ password: "rotated", ...end });
});
