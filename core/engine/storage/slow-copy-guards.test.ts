import { readdirSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { Readable } from "node:stream";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createFolderCallLimiter } from "./folder-calls.ts";
import { createFolderDriver } from "./folder-driver.ts";

/** The flush of this size may take eleven minutes. */
const bytes = 30_000_000;
const after = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
afterEach(async () => {
  await vi.runAllTimersAsync();
  // In this order, because the spy on setTimeout puts the fake one back.
  vi.restoreAllMocks();
  vi.useRealTimers();
});

/** Starts a copy on a mount that flushes slowly, and a probe that only returns a second after that flush. */
async function copyWithProbe(flushMs: number) {
  const folder = folderWith({});
  const handle = await open(folder);
  await handle.close();
  const flushing = new Promise<void>((resolve) =>
    vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, "sync").mockImplementationOnce(() => {
      resolve();
      return after(flushMs);
    }),
  );
  const driver = createFolderDriver(folder, new AbortController().signal);
  const copy = refusal(driver.put("copy", Readable.from([Buffer.alloc(bytes)]), { bytes }));
  await flushing;
  const probe = refusal(createFolderCallLimiter(folder).run(() => after(flushMs + 1_000)));
  return { folder, driver, copy, probe };
}

it("a slow copy outlasts a probe that waits for its flush, while new work fails at once", async () => {
  const { folder, driver, copy, probe } = await copyWithProbe(5 * minuteMs);
  await vi.advanceTimersByTimeAsync(minuteMs);
  expect(await probe).toMatch("doesn't respond");
  expect(await refusal(driver.put("new", Readable.from(["a"]), { bytes: 1 }))).toMatch("doesn't respond");

  const timers = vi.spyOn(globalThis, "setTimeout");
  await vi.advanceTimersByTimeAsync(4 * minuteMs);
  // The next timer is the deadline of the rename, which then waits for the probe.
  while (timers.mock.calls.length === 0) await new Promise(setImmediate);
  timers.mockRestore();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(await copy).toBe("ok");
  expect(readdirSync(folder)).toEqual(["copy"]);
});

it("a copy whose flush hangs ends at its own deadline, and gets no name", async () => {
  const { folder, copy } = await copyWithProbe(60 * minuteMs);
  await vi.advanceTimersByTimeAsync(11 * minuteMs);
  expect(await copy).toMatch("doesn't respond");
  expect(readdirSync(folder)).toEqual(["copy.partial"]);
  await vi.runAllTimersAsync();
  await vi.waitFor(() => expect(readdirSync(folder)).toEqual([]));
});
