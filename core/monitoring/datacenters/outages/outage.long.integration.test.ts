// The combinations that `outage.integration.test.ts` leaves out.
import { expect, it } from "vitest";
import { playOutage, type SurvivorState, type WayOut } from "#testing/fixtures/outage-story.ts";

it.each<[SurvivorState, WayOut, object]>([
  ["current", "start", { offer: null, late: "yes", after: "yes" }],
  // The offer depends on the version of Consul, as `ending-guards.test.ts` shows.
  ["current", "peers", { offer: expect.toBeOneOf(["maybe_behind", null]), late: "yes", after: "yes" }],
  ["behind", "start", { offer: null, late: null, after: "yes" }],
  ["behind", "new_servers", { offer: null, late: null, after: null }],
  // peers.json makes the server load its tokens, so Snapkeep may still get its index just before the election.
  ["restarted", "peers", { offer: expect.toBeOneOf(["maybe_behind", null]), late: "yes", after: "yes" }],
  ["restarted", "new_servers", { offer: null, late: null, after: null }],
])("a %s survivor and the step %s leave no saved write behind", async (state, wayOut, end) => {
  expect(await playOutage(state, wayOut)).toEqual({ password: "rotated", ...end });
});
