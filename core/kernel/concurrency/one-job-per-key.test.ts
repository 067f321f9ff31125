import { expect, it } from "vitest";
import { createOneJobPerKey } from "./one-job-per-key.ts";

it("a call for a busy key gets the result of the running job, and a later call starts a new one", async () => {
  const { startUnlessBusy } = createOneJobPerKey<number>();
  const results = await Promise.all([
    startUnlessBusy("dc1", async () => 1),
    startUnlessBusy("dc1", async () => 2),
    startUnlessBusy("dc2", async () => 3),
  ]);
  expect(results).toEqual([1, 1, 3]);
  expect(await startUnlessBusy("dc1", async () => 4)).toBe(4);
});

it("a failure reaches all callers, and frees the key", async () => {
  const jobs = createOneJobPerKey();
  const job = jobs.startUnlessBusy("dc1", () => Promise.reject(new Error("no leader")));
  const joinedJob = jobs.startUnlessBusy("dc1", async () => undefined);
  await jobs.settled();
  await expect(job).rejects.toThrow("no leader");
  await expect(joinedJob).rejects.toThrow("no leader");
  expect(jobs.isBusy("dc1")).toBe(false);
});
