/**
 * The sample story of the demo and the pictures: a team's week with two datacenters, which ends with a small bad deploy,
 * a deleted folder and an overwritten value. A whole Snapkeep runs in this process, on a wall clock that jumps, so every
 * snapshot, drill and audit entry is real. Runs as a child of the demo, with the server's variables, and exits before the
 * server starts.
 */
import { once } from "node:events";
import { runForDemo } from "./demo-program.ts";
import type { Setting } from "./story/stage.ts";
import { playWeek } from "./story/week.ts";

await runForDemo(async () => {
  const [setting] = await once(process, "message");
  return { accounts: await playWeek(setting satisfies Setting) };
});
process.exit(0);
