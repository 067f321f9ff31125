import { once } from "node:events";
import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { Worker } from "node:worker_threads";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { seedBytes } from "#testing/data/seed-bytes.ts";
import { openContentsIndex } from "../contents-index/index.ts";
import { verifySnapshotArchive } from "../verify/verify-archive.ts";
import { type ArchiveThread, openArchiveThread } from "./host.ts";
import type { VerifyJob } from "./messages.ts";
import { idleMs, takeThread } from "./pool.ts";

const keys = Array.from({ length: 3_000 }, (_, at) => `app/${String(at).padStart(5, "0")}`);
const archiveOf = (names: readonly string[], value = "x") =>
  writeArchive({
    records: names.map((key, at) => ({ type: 2, value: kvsEntry(key, Buffer.from(value), at + 1) })),
  });
const archive = archiveOf(keys);
const index = { fingerprintKey: "a key for tests" };

async function* pieces(bytes: Buffer, size: number): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

async function verified(job: VerifyJob, give: (thread: ArchiveThread<unknown>) => Promise<void>) {
  const output: Uint8Array[] = [];
  const thread = openArchiveThread(job, { onOutput: (bytes) => void output.push(bytes) });
  await give(thread);
  return { ...(await thread.result), index: Buffer.concat(output) };
}

describe("an archive thread", () => {
  it("returns the same report as verifying in this thread, for chunks of any size, and doesn't change them", async () => {
    const wanted = await verifySnapshotArchive(pieces(archive, archive.length));
    for (const size of [1_000, 64 * 1024, archive.length]) {
      const copy = Buffer.from(archive);
      const thread = openArchiveThread({ kind: "verify" });
      for await (const piece of pieces(copy, size)) await thread.sources[0].write(piece);
      thread.sources[0].end();
      expect((await thread.result).report).toEqual(wanted);
      expect(copy.equals(archive)).toBe(true);
    }
  });

  it("gives the same report and index of a file that it reads while it is written, however large", async () => {
    // Values of all lengths, so that records cross the boundaries of every buffer. They fill the largest three times.
    const records = Array.from({ length: 150 }, (_, at) => ({
      type: 2,
      value: kvsEntry(`noise/${at}`, seedBytes(`noise/${at}`, (at * 7_919) % 90_001), at + 1),
    }));
    const folder = mkdtempSync(path.join(tmpdir(), "snapkeep-thread-"));
    for (const written of [archive, writeArchive({ records, gzipLevel: 0 })]) {
      const sent = await verified({ kind: "verify", index }, async ({ sources: [source] }) => {
        for await (const piece of pieces(written, 100_000)) await source.write(piece);
        source.end();
      });
      const file = path.join(folder, `${written.length}.partial`);
      const read = await verified({ kind: "verify", index }, async ({ follow }) => {
        let bytes = 0;
        for await (const piece of pieces(written, Math.ceil(written.length / 30))) {
          appendFileSync(file, piece);
          bytes += piece.length;
          follow(file, bytes, false);
          await new Promise((resolve) => setImmediate(resolve));
        }
        follow(file, bytes, true);
      });
      expect(read.report).toEqual(await verifySnapshotArchive(pieces(written, written.length)));
      expect({ isIndexed: read.isIndexed, inspection: read.inspection }).toEqual({
        isIndexed: true,
        inspection: sent.inspection,
      });
      expect(read.index.equals(sent.index)).toBe(true);
    }
    rmSync(folder, { recursive: true });
  });

  it("fails when the file that it reads becomes shorter, or can't be read", async () => {
    const thread = openArchiveThread({ kind: "verify" });
    thread.follow("/nowhere/archive.partial", 10, true);
    await expect(thread.result).rejects.toThrow("ENOENT");
    const empty = openArchiveThread({ kind: "verify" });
    empty.follow("/dev/null", 10, true);
    await expect(empty.result).rejects.toThrow("fewer bytes");
  });

  it("writes a complete, readable index before it returns its report", async () => {
    const output: Uint8Array[] = [];
    const onOutput = async (bytes: Uint8Array) => {
      await new Promise((resolve) => setImmediate(resolve));
      output.push(bytes);
    };
    const thread = openArchiveThread({ kind: "verify", index }, { onOutput });
    await thread.sources[0].write(archive);
    thread.sources[0].end();
    const { report, inspection, isIndexed } = await thread.result;
    expect({ isIndexed, keys: inspection?.kv.count }).toEqual({ isIndexed: true, keys: keys.length });
    const whole = Buffer.concat(output);
    const stateSha256 = report.digests.stateSha256 ?? "";
    const read = async (offset: number, length: number) => whole.subarray(offset, offset + length);
    const opened = await openContentsIndex({ bytes: whole.length, read }, { stateSha256 });
    expect(await opened.kv.readTotals("app/0")).toEqual({ keys: 3_000, valueBytes: 3_000 });
  });

  it("says that there is no index of an archive that does not verify", async () => {
    const thread = openArchiveThread({ kind: "verify", index });
    await thread.sources[0].write(archive.subarray(0, -9));
    thread.sources[0].end();
    const { report, isIndexed, indexFault } = await thread.result;
    expect({ ok: report.ok, isIndexed, indexFault }).toEqual({
      ok: false,
      isIndexed: false,
      indexFault: null,
    });
  });

  it("fails with the error of its output callback, and releases waiting writers", async () => {
    const onOutput = () => Promise.reject(new Error("the disk is full"));
    const thread = openArchiveThread({ kind: "verify", index }, { onOutput });
    await thread.sources[0].write(archive);
    thread.sources[0].end();
    await expect(thread.result).rejects.toThrow("the disk is full");
    await expect(thread.sources[1].write(archive)).rejects.toThrow("the disk is full");
  });

  it("ends at once when it is aborted, even with unread input", async () => {
    const thread = openArchiveThread({ kind: "verify" });
    const flood = (async () => {
      for (;;) await thread.sources[0].write(Buffer.alloc(1024 * 1024));
    })();
    thread.abort();
    await expect(flood).rejects.toThrow("aborted");
    await expect(thread.result).rejects.toThrow("aborted");
  });

  it("compares two archives received in parallel, and reports the position of each kind's lines", async () => {
    const output: Uint8Array[] = [];
    const thread = openArchiveThread({ kind: "compare" }, { onOutput: (bytes) => void output.push(bytes) });
    const sides = [archive, archiveOf([...keys.slice(1), "zz/new"])];
    await Promise.all(
      sides.map(async (bytes, side) => {
        const source = thread.sources[side === 0 ? 0 : 1];
        for await (const piece of pieces(bytes, 10_000)) await source.write(piece);
        source.end();
      }),
    );
    const { result, sections } = await thread.result;
    expect(result.outcome).toBe("compared");
    const text = Buffer.concat(output);
    const [section] = sections;
    const lines = text.toString("utf8", section?.from, section?.to).trim().split("\n");
    const found = lines.map((line) => JSON.parse(line)).filter(({ churn }) => !churn);
    expect(found.map(({ id, change }) => [Buffer.from(id, "base64url").toString(), change])).toEqual([
      ["app/00000", "removed"],
      ["zz/new", "added"],
    ]);
  });
});

describe("a thread that has finished its job", () => {
  /** Ends the idle thread of earlier tests and fakes the timers. @returns the threads that start from now on. */
  async function watchThreads(): Promise<Worker[]> {
    await takeThread().terminate();
    const started: Worker[] = [];
    const note = (worker: Worker) => void started.push(worker);
    process.on("worker", note);
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    onTestFinished(() => {
      process.off("worker", note);
      vi.useRealTimers();
    });
    return started;
  }

  function verify(bytes: Buffer) {
    const thread = openArchiveThread({ kind: "verify" });
    const isOk = (async () => {
      await thread.sources[0].write(bytes);
      thread.sources[0].end();
      return (await thread.result).report.ok;
    })();
    return { thread, isOk };
  }

  it("takes the next one, and nothing of the earlier job affects it", async () => {
    const started = await watchThreads();
    const damaged = verify(archive.subarray(0, -9));
    expect(await damaged.isOk).toBe(false);
    const next = verify(archive);
    damaged.thread.sources[0].end();
    damaged.thread.abort();
    expect(await next.isOk).toBe(true);
    expect(started).toHaveLength(1);
  });

  it("is given to only one of two jobs at the same time", async () => {
    const started = await watchThreads();
    await verify(archive).isOk;
    const both = [verify(archive.subarray(0, -9)).isOk, verify(archive).isOk];
    expect(await Promise.all(both)).toEqual([false, true]);
    expect(started).toHaveLength(2);
  });

  const large = writeArchive({
    records: [{ type: 2, value: kvsEntry("large", seedBytes("large", 5 * 1024 * 1024), 1) }],
    gzipLevel: 0,
  });
  it.each([
    { when: "after a large archive", bytes: large, waitedMs: 0 },
    { when: "if no further job comes", bytes: archive, waitedMs: idleMs },
  ])("ends $when, which frees its memory", async ({ bytes, waitedMs }) => {
    const started = await watchThreads();
    await verify(bytes).isOk;
    const ended = Promise.all(started.map((worker) => once(worker, "exit")));
    vi.advanceTimersByTime(waitedMs);
    expect(await ended).toHaveLength(1);
    expect(await verify(archive).isOk).toBe(true);
  });

  it("ends itself after an abort, because ending it from outside could crash the process", async () => {
    const started = await watchThreads();
    const thread = openArchiveThread({ kind: "verify", index });
    await thread.sources[0].write(large.subarray(0, -9));
    const ended = Promise.all(started.map((worker) => once(worker, "exit")));
    thread.abort();
    // After `terminate`, the exit code would be 1.
    expect(await ended).toEqual([[0]]);
  });

  it("is replaced if it has ended while it waited", async () => {
    const started = await watchThreads();
    await verify(archive).isOk;
    await started[0]?.terminate();
    expect(await verify(archive).isOk).toBe(true);
  });
});
