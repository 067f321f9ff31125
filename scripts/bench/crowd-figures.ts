import { setTimeout as sleep } from "node:timers/promises";
import type { ProgressStep } from "../lib/say.ts";
import { timeCurl } from "./commands.ts";
import { forgetPeak, readPeakBytes } from "./memory.ts";
import type { BenchStage } from "./stage.ts";
import { type BenchFigure, toRow } from "./statistics.ts";

const takes = 20;
/** One user's limit, in core/kernel/operations/limits.ts. */
const downloads = 10;
/** This stays below the rate limit per address. */
const askEveryMs = 60;
/** An open page requests the progress of its snapshot this often. */
const pageAsksEveryMs = 1_000;

/**
 * Runs 20 snapshots and 10 downloads at once, and measures the peak memory and the response time of a simple request.
 */
export async function measureCrowd(stage: BenchStage, step: ProgressStep): Promise<BenchFigure[]> {
  const { row } = await stage.take();
  const urls = [];
  for (let at = 0; at < downloads; at++) urls.push(await stage.createDownloadUrl(row.id));
  forgetPeak(stage);
  const startedAt = performance.now();
  let left = takes + downloads;
  const countDown = async (work: Promise<unknown>) => {
    await work;
    left -= 1;
    step.detail(`${left} left`);
  };
  const allEnded = Promise.all([
    ...Array.from({ length: takes }, () => countDown(stage.take(pageAsksEveryMs))),
    ...urls.map((url) =>
      countDown(timeCurl("--output", "/dev/null", "--header", `Cookie: ${stage.cookie}`, url)),
    ),
  ]);
  // A failure during a request below is thrown after that request.
  allEnded.catch(() => undefined);
  const waits = [];
  while (left > 0) {
    const askedAt = performance.now();
    await (await fetch(`${stage.url}/api/v1/session`, { headers: { cookie: stage.cookie } })).text();
    waits.push(performance.now() - askedAt);
    await Promise.race([sleep(askEveryMs), allEnded]);
  }
  await allEnded;
  // The indexes of the new snapshots count toward the peak.
  await stage.finishBackgroundWork();
  const peak = await readPeakBytes(stage);
  const seconds = ((performance.now() - startedAt) / 1_000).toFixed(0);
  const p99 = waits.sort((a, b) => a - b)[Math.floor(waits.length * 0.99)] ?? 0;
  const name = `${takes} snapshots and ${downloads} downloads at once`;
  const size = `Archives of ${((row.archiveBytes ?? 0) / 1e6).toFixed(0)} MB; all of it took ${seconds} s.`;
  const toFigure = (what: string, ours: string, text: string, isMet: boolean) =>
    toRow({ name: what, ours, target: { text, isMet }, note: size });
  return [
    toFigure(`${name}: memory`, `${(peak / 1e6).toFixed(0)} MB`, "< 350 MB", peak < 350e6),
    toFigure(
      `${name}: a simple request`,
      `p99 ${p99.toFixed(0)} ms of ${waits.length}`,
      "< 500 ms",
      p99 < 500,
    ),
  ];
}
