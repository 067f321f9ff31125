import { stat } from "node:fs/promises";
import { expect, it } from "vitest";
import { createEventLoopBreaks } from "./event-loop-breaks.ts";

function blockFor(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

it("a timer that is due runs between any two slow statements", async () => {
  const letOthersRun = createEventLoopBreaks();
  const events: string[] = [];
  // Like a request, the statements start from an I/O callback.
  await stat(".");
  for (const statement of ["first", "second", "third"]) {
    await letOthersRun();
    events.push(statement);
    setTimeout(() => events.push("timer"), 1);
    blockFor(15);
  }
  expect(events).toEqual(["first", "timer", "second", "timer", "third"]);
});
