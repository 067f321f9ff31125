import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { commandMsMax, runCheckCommands } from "./check-commands.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
afterEach(() => void vi.useRealTimers());

/** Prints its process ID, and waits for a signal that says how to end. */
const command = `
  process.on("SIGUSR2", () => process.exit(0));
  process.on("SIGHUP", () => process.exit(1));
  setInterval(() => {}, 60_000);
  console.log(process.pid);`;

const ends: Record<string, (pid: number) => unknown> = {
  passes: (pid) => process.kill(pid, "SIGUSR2"),
  fails: (pid) => process.kill(pid, "SIGHUP"),
  hangs: () => vi.advanceTimersByTime(commandMsMax),
};
const timedOut = [{ name: "lint", text: "The command didn't finish within 5 minutes, so it was stopped." }];

it.each([
  ["passes", { passed: 1, retried: [] }],
  ["fails", { failed: 1 }],
  ["hangs, then passes", { passed: 1, retried: timedOut }],
  ["hangs, then fails", { failed: 1 }],
  ["hangs, then hangs", { failed: 1, failures: timedOut }],
])("a static check has a result if its command %s", async (story, expected) => {
  const tries = story.split(", then ");
  const result = await runCheckCommands("lint", [["--eval", command]], {
    onLine: (pid) => void ends[tries.shift() ?? ""]?.(Number(pid)),
  });
  expect(result).toMatchObject(expected);
  expect(tries).toEqual([]);
});
