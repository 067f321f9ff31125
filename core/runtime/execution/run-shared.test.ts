import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "vitest";
import type { OperationRunContext } from "#core/engine/db/index.ts";
import { runOrJoinQueuedRun } from "./run-shared.ts";

it("only a caller's equal calls share a run, never one in progress, and a failed run doesn't affect others", async () => {
  let runs = 0;
  async function run(): Promise<number> {
    runs += 1;
    const own = runs;
    await nextTurn();
    if (own === 1) throw new Error("the first one fails");
    return own;
  }
  const operation = { sharesRun: true as const, run };
  const call = (name: string, input: unknown) =>
    runOrJoinQueuedRun(operation, { caller: { name } } as OperationRunContext, input);
  const first = call("ada", 1);
  await Promise.resolve();
  const later = Promise.all([call("ada", 1), call("bob", 1), call("ada", 2), call("ada", 1)]);
  await expect(first).rejects.toThrow("the first one fails");
  expect(await later).toEqual([2, 3, 4, 2]);
});
