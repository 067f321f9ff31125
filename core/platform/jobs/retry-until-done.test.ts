import { describe, expect, it } from "vitest";
import { retryUntilDone } from "./retry-until-done.ts";

/** Fails a given number of times and then works. */
function failing(times: number) {
  let tries = 0;
  return {
    tries: () => tries,
    work: async () => {
      tries += 1;
      if (tries <= times) throw new Error(`try ${tries} failed`);
      return "done";
    },
  };
}

describe("work that has to be done", () => {
  it("is retried until it works, and each failure is logged", async () => {
    const told: unknown[] = [];
    const { work } = failing(2);
    const { signal } = new AbortController();
    expect(await retryUntilDone(work, { stopping: signal, onFailure: (error) => told.push(error) })).toBe(
      "done",
    );
    expect(told.map(String)).toEqual(["Error: try 1 failed", "Error: try 2 failed"]);
  });

  it("gets only one last attempt while Snapkeep stops", async () => {
    const stopping = AbortSignal.abort();
    const onFailure = () => undefined;
    expect(await retryUntilDone(failing(2).work, { stopping, onFailure })).toBe("done");
    const { work, tries } = failing(1_000);
    await expect(retryUntilDone(work, { stopping, onFailure })).rejects.toThrow("try 3 failed");
    expect(tries()).toBe(3);
  });

  it("is given up soon after a stop that comes while it waits", async () => {
    const stop = new AbortController();
    const { work, tries } = failing(1_000);
    const onFailure = () => stop.abort();
    await expect(retryUntilDone(work, { stopping: stop.signal, onFailure })).rejects.toThrow("try 4 failed");
    expect(tries()).toBe(4);
  });
});
