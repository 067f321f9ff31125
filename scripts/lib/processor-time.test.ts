import { expect, it } from "vitest";
import { withProcessorTime } from "./processor-time.ts";
import { type RunningCommand, runNode, start } from "./run.ts";

it("a step is charged for its grandchildren, and not for a step beside it", { tags: ["linux"] }, async () => {
  const spin = "while (process.cpuUsage().user + process.cpuUsage().system < 1_000_000);";
  const parent = `require("node:child_process").execFileSync(process.execPath, ["--eval", "${spin}"])`;
  let sleeper: RunningCommand | undefined;
  const idle = withProcessorTime(() => {
    sleeper = start("sleep", ["600"]);
    return sleeper.ended;
  });
  const busy = await withProcessorTime(async () => {
    await runNode(["--eval", parent]);
    await sleeper?.stop();
    await idle;
  });
  expect(busy.processorMs).toBeGreaterThan(950);
  expect((await idle).processorMs).toBeLessThan(500);
});
