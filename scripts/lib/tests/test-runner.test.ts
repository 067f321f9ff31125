import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { runTestRunner, silenceMsMax } from "./test-runner.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
afterEach(() => void vi.useRealTimers());

/** Finishes a test at its start and at each SIGUSR2, and ends after the third. One write keeps the lines together. */
const runner = `
  let left = 3;
  const next = () => (left-- > 0 ? console.log(" ✓ a test\\n" + process.pid + " of 9 files left\\nstill here") : process.exit(0));
  process.on("SIGUSR2", next);
  setInterval(() => {}, 60_000);
  next();`;

/** Lets almost the whole time limit pass after each test. `then` gets the runner's process ID. */
const run = (then: (pid: number) => unknown) =>
  runTestRunner(["--eval", runner], {
    onProgress: (line) => {
      vi.advanceTimersByTime(silenceMsMax - 1);
      then(Number.parseInt(line, 10));
    },
    onFailed: () => {},
  });

it("a test run may take any time while its tests finish", async () => {
  const { code, hung, output } = await run((pid) => process.kill(pid, "SIGUSR2"));
  expect({ code, hung }).toEqual({ code: 0, hung: null });
  expect(output.match(/✓/g)).toHaveLength(3);
});

it("a runner that hangs is ended with the reason, whatever else it prints", async () => {
  // The last millisecond passes after the other line was read.
  const { hung, output } = await run(() => queueMicrotask(() => vi.advanceTimersByTime(1)));
  expect(hung).toBe("No test finished for 10 minutes, so the runner was ended.");
  expect(output).toMatch(/^ ✓ a test\n\d+ of 9 files left\nstill here\n$/);
});
