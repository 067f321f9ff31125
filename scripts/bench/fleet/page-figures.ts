import path from "node:path";
import type { Variables } from "../../lib/run.ts";
import type { ProgressStep } from "../../lib/say.ts";
import { type BenchStage, startConsul } from "../stage.ts";
import { type BenchFigure, toRow } from "../statistics.ts";
import { createInstallation, fleetSize } from "./installation.ts";
import { startReceiver } from "./receiver.ts";
import { assertHealthy, pages, waitForBackups } from "./round.ts";

const targetRatio = 2;
const historyDays = 5;
/** The fastest load counts: the first ones compile code, and many others overlap with a health check of the fleet. */
const loads = 15;

/** Background work would count as the time of a page. */
async function finishBackgroundWork(stage: BenchStage): Promise<void> {
  await stage.execute("audit.verify", {});
  for (const job of ["copy", "summarize", "sweep", "checkLive", "watch"] as const)
    await stage.ask("job", { job });
  await waitForBackups(stage, 0);
}

async function measurePageCpuMs(stage: BenchStage, page: string): Promise<number> {
  await stage.ask("lap");
  await stage.load(page);
  return (await stage.ask("lap")).cpuMs;
}

/** The two servers take turns, because the load of the host changes. */
async function comparePages(
  single: BenchStage,
  fleet: BenchStage,
  step: ProgressStep,
): Promise<BenchFigure[]> {
  const samples: { page: string; singleMs: number; fleetMs: number }[] = [];
  for (let load = 0; load < loads; load += 1)
    for (const page of pages) {
      step.detail(page);
      samples.push({
        page,
        singleMs: await measurePageCpuMs(single, page),
        fleetMs: await measurePageCpuMs(fleet, page),
      });
    }
  return pages.map((page) => {
    const pageSamples = samples.filter((sample) => sample.page === page);
    const singleMs = Math.min(...pageSamples.map((sample) => sample.singleMs));
    const fleetMs = Math.min(...pageSamples.map((sample) => sample.fleetMs));
    return toRow({
      name: `${page} with ${fleetSize} datacenters`,
      ours: `${fleetMs.toFixed(0)} ms of CPU`,
      rival: `one datacenter ${singleMs.toFixed(0)} ms`,
      ratio: (fleetMs / singleMs).toFixed(2),
      target: { text: `≤ ${targetRatio}`, isMet: fleetMs / singleMs <= targetRatio },
    });
  });
}

/** The server's processor time for each page with a fleet, against that with one datacenter. */
export async function measurePages(
  { folder, environment }: { folder: string; environment: Variables },
  step: ProgressStep,
): Promise<BenchFigure[]> {
  await using running = new AsyncDisposableStack();
  const consul = await startConsul({ kind: "noise", keys: 0 }, environment);
  running.defer(consul.stop);
  const receiver = await startReceiver();
  running.defer(receiver.stop);
  async function startFleet(datacenters: number): Promise<BenchStage> {
    step.detail(`setting up a fleet of ${datacenters}`);
    const installation = await createInstallation({
      folder: path.join(folder, `pages-${datacenters}`),
      consul,
      receiver: receiver.url,
      datacenters,
      // On a busy host, a page would otherwise leave its slow queries to the browser.
      environment: { ...environment, SNAPKEEP_DATABASE_URL: undefined, SNAPKEEP_PAGE_WAIT_MS: "60000" },
    });
    await installation.seed("history", String(historyDays));
    return running.use(await installation.start());
  }
  const single = await startFleet(1);
  const fleet = await startFleet(fleetSize);
  for (const stage of [single, fleet]) {
    await finishBackgroundWork(stage);
    await assertHealthy(stage);
  }
  return await comparePages(single, fleet, step);
}
