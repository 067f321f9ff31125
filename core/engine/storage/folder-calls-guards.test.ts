import { readdirSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { blockAt } from "#testing/faults/folder-faults.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createFolderCallLimiter, describeUnresponsiveFolder } from "./folder-calls.ts";
import { createFolderDriver } from "./folder-driver.ts";

const releases: (() => void)[] = [];
/** A call that only returns after `releaseAll`. */
const hang = () => new Promise<void>((resolve) => releases.push(resolve));
const works = async () => undefined;

async function releaseAll(): Promise<void> {
  while (releases.length > 0) {
    for (const release of releases.splice(0)) release();
    await vi.advanceTimersByTimeAsync(0);
  }
}

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
afterEach(async () => {
  await releaseAll();
  vi.useRealTimers();
});

it("a folder blocks two threads at most, however many drivers use it", async () => {
  for (const root of ["/nas", "/nas/", "/nas", "/nas"]) void createFolderCallLimiter(root).run(hang);
  expect(releases).toHaveLength(2);
  expect(await refusal(createFolderCallLimiter("/disk").run(works))).toBe("ok");
});

it("any number of folders leaves a thread free, and a folder that gets none isn't blamed", async () => {
  const threads = Number(process.env.UV_THREADPOOL_SIZE) || 4;
  for (let at = 0; at < threads; at += 1) void refusal(createFolderCallLimiter(`/nas${at}`).run(hang));
  expect(releases.length).toBeLessThan(threads);
  const result = refusal(createFolderCallLimiter("/disk").run(works));
  await vi.advanceTimersByTimeAsync(minuteMs);
  expect(await result).toMatch("too many other folders");
  expect(describeUnresponsiveFolder("/disk")).toBeNull();
});

it("after a minute, all calls fail until the folder responds, and only a cleanup runs later", async () => {
  const calls = createFolderCallLimiter("/nas");
  const [change, cleanUp, onLate] = [vi.fn(works), vi.fn(works), vi.fn()];
  const results = [calls.run(hang, { onLate }), calls.run(hang, { extraMs: minuteMs }), calls.run(change)];
  const outcomes = Promise.all(results.map(refusal));
  await vi.advanceTimersByTimeAsync(minuteMs - 1);
  expect(describeUnresponsiveFolder("/nas")).toBeNull();
  await vi.advanceTimersByTimeAsync(1);
  for (const outcome of await outcomes) expect(outcome).toMatch("/nas doesn't respond");
  releases.pop()?.();
  expect(await refusal(calls.run(change))).toMatch("/nas doesn't respond");
  await calls.cleanUp(cleanUp);
  expect(cleanUp).not.toHaveBeenCalled();

  await releaseAll();
  expect(describeUnresponsiveFolder("/nas")).toBeNull();
  expect([change, cleanUp, onLate].map(({ mock }) => mock.calls.length)).toEqual([0, 1, 1]);
});

it("a long flush isn't given up while the folder responds", async () => {
  const calls = createFolderCallLimiter("/nas");
  const flush = refusal(calls.run(hang, { extraMs: 5 * minuteMs }));
  await vi.advanceTimersByTimeAsync(5 * minuteMs);
  expect(await refusal(calls.run(works))).toBe("ok");
  await releaseAll();
  expect(await flush).toBe("ok");
});

it("a stop only waits for seconds", async () => {
  const stopping = new AbortController();
  const result = refusal(createFolderCallLimiter("/nas", stopping.signal).run(hang));
  stopping.abort();
  await vi.advanceTimersByTimeAsync(2_000);
  expect(await result).toMatch("doesn't respond");
});

it("a folder that hangs looks neither empty nor without a file, and isn't changed", async () => {
  const folder = folderWith({ copy: "archive" });
  const driver = createFolderDriver(folder, new AbortController().signal);
  const release = blockAt(path.join(folder, "pipe"));
  const opening = refusal(driver.open("pipe"));
  try {
    // The driver looks at the folder before it opens the pipe. Taking both turns at once waits for that look.
    const calls = createFolderCallLimiter(folder);
    const first = calls.run(hang);
    await calls.run(works);
    await releaseAll();
    await first;
    await vi.advanceTimersByTimeAsync(minuteMs);
    const others = [
      driver.open("copy"),
      driver.list()[Symbol.asyncIterator]().next(),
      driver.remove("copy"),
      driver.put("new", Readable.from(["a"]), { bytes: 1 }),
    ];
    for (const outcome of await Promise.all([opening, ...others.map(refusal)]))
      expect(outcome).toMatch("doesn't respond");
  } finally {
    release();
  }
  await vi.waitFor(() => expect(describeUnresponsiveFolder(folder)).toBeNull());
  expect(readdirSync(folder)).toEqual(["copy"]);
  expect(await text((await driver.open("copy")) ?? Readable.from([]))).toBe("archive");
});
