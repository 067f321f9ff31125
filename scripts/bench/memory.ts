import { existsSync, linkSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { ProgressStep } from "../lib/say.ts";
import { ScriptError } from "../lib/script-error.ts";
import { timeCurl } from "./commands.ts";
import type { BenchStage } from "./stage.ts";
import { type BenchFigure, toRow } from "./statistics.ts";

type MemoryPeaks = { archiveBytes: number; peaks: Record<string, number> };

const memoryTargetBytes = 200_000_000;
/** "The same": a peak is known no better than this, since the garbage collector chooses its own time. */
const memorySpread = 1.15;

/** The process's peak memory since `forgetPeak`. Only Linux can reset it; elsewhere, it covers the whole process. */
export async function readPeakBytes(stage: BenchStage): Promise<number> {
  if (process.platform !== "linux") return (await stage.ask("peakMemory")).bytes;
  const [, kilobytes] = /^VmHWM:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${stage.pid}/status`, "utf8")) ?? [];
  return Number(kilobytes) * 1024;
}

export function forgetPeak(stage: BenchStage): void {
  if (process.platform === "linux") writeFileSync(`/proc/${stage.pid}/clear_refs`, "5");
}

/** Uploads an archive like a browser. Resolves with the snapshot's ID after it is verified and stored. */
async function upload(stage: BenchStage, file: string): Promise<string> {
  const { url, id } = await stage.beginUpload(file);
  const headers = [`Cookie: ${stage.cookie}`, `Origin: ${stage.url}`].flatMap((line) => ["--header", line]);
  await timeCurl("--output", "/dev/null", "--upload-file", file, ...headers, url);
  if (!existsSync(stage.getArchiveFile(id))) throw new ScriptError("The upload was not stored.");
  return id;
}

/** Measures the peak memory of each operation with the archive of this stage's Consul. Also returns its size. */
export async function measureMemory(stage: BenchStage, step: ProgressStep): Promise<MemoryPeaks> {
  const peaks: MemoryPeaks["peaks"] = {};
  const measureDuring = async <Value>(name: string, work: () => Promise<Value>): Promise<Value> => {
    step.detail(name);
    forgetPeak(stage);
    const value = await work();
    // The index of a new snapshot counts toward the operation that created it.
    await stage.finishBackgroundWork();
    peaks[name] = await readPeakBytes(stage);
    return value;
  };
  await measureDuring("idle", async () => undefined);
  const { row } = await measureDuring("take", () => stage.take());
  const token = await stage.createBackupToken();
  await measureDuring("save", () =>
    timeCurl("--output", "/dev/null", "--header", `X-Consul-Token: ${token}`, `${stage.url}/v1/snapshot`),
  );
  // Snapkeep wouldn't store an archive that it still has.
  const saved = await stage.waitForNewestSnapshot();
  const file = path.resolve(stage.getArchiveFile(saved.id), "../../upload.snap");
  linkSync(stage.getArchiveFile(saved.id), file);
  await stage.remove(saved.id);
  await stage.remove(await measureDuring("upload", () => upload(stage, file)));
  rmSync(file);
  await measureDuring("download", async () =>
    timeCurl(
      "--output",
      "/dev/null",
      "--header",
      `Cookie: ${stage.cookie}`,
      await stage.createDownloadUrl(row.id),
    ),
  );
  await measureDuring("restore", () => stage.restore(row.id));
  return { archiveBytes: row.archiveBytes ?? 0, peaks };
}

/** Measures the server's peak memory while it receives an archive with a million small keys. */
export async function measureManyKeys(stage: BenchStage, file: string): Promise<BenchFigure[]> {
  forgetPeak(stage);
  await upload(stage, file);
  const peak = await readPeakBytes(stage);
  const name = "a million keys, taken in: memory";
  const targetBytes = 250e6;
  const target = { text: `< ${formatMegabytes(targetBytes)}`, isMet: peak < targetBytes };
  return [toRow({ name, ours: formatMegabytes(peak), target })];
}

const formatMegabytes = (bytes: number): string => `${(bytes / 1_000_000).toFixed(0)} MB`;

/** One line per operation. Its peak must not depend on the size of the archive. */
export function toMemoryFigures(small: MemoryPeaks, large: MemoryPeaks): BenchFigure[] {
  return Object.entries(small.peaks).map(([operation, smallBytes]) => {
    const name = `memory: ${operation}`;
    const largeBytes = large.peaks[operation] ?? Number.NaN;
    const ratio = largeBytes / smallBytes;
    const peakBytes = Math.max(smallBytes, largeBytes);
    const formatPeak = (bytes: number, { archiveBytes }: MemoryPeaks) =>
      `${formatMegabytes(bytes)} with a ${formatMegabytes(archiveBytes)} archive`;
    const target = {
      text: `< ${formatMegabytes(memoryTargetBytes)}, ≤ ${memorySpread}`,
      isMet: peakBytes < memoryTargetBytes && ratio <= memorySpread,
    };
    return toRow({
      name,
      ours: formatPeak(largeBytes, large),
      rival: formatPeak(smallBytes, small),
      ratio: ratio.toFixed(2),
      target,
    });
  });
}
