import type { Services } from "../services.ts";
import type { Scheduler } from "./scheduler.ts";

/** A worker without `start` only runs the jobs that it is given. */
type Worker = { start?: () => unknown; stop: () => Promise<unknown> };

type Deps = Services & {
  scheduler: Scheduler;
  reserve: Worker;
  openIntents: Worker;
  chainWatch: Worker;
  repeats: Worker;
};

/** How long a restore that has sent data may wait for Consul's response while the process stops. */
const restoreGraceMs = 25_000;

/** Starts and stops all background work. */
export function createWorkers(deps: Deps) {
  const { audit, losses, restores, scheduler } = deps;
  const { scheduleClock } = scheduler;
  const disableInRehearsal = (worker: Worker): Worker => (deps.isRehearsal ? { stop: worker.stop } : worker);
  let restoresEnded = Promise.resolve();

  /** The groups stop in this order, and the workers of a group stop together. */
  const groups: Worker[][] = [
    // A check of alerts can be waiting for a health round, and a check of the chain would slow down all that follows.
    [deps.health, { stop: audit.stopChecks }],
    [disableInRehearsal({ start: scheduleClock.start, stop: scheduleClock.stopStartingRuns })],
    // These start jobs, so they stop before the jobs do.
    [
      scheduler.alertChecks,
      deps.safeguardRecorder,
      deps.outages,
      scheduler.copier,
      deps.summarizer,
      losses.search,
      deps.contents,
      disableInRehearsal(scheduler.drillSchedule),
      disableInRehearsal(scheduler.retentionSweep),
      disableInRehearsal(scheduler.secondLooks),
      disableInRehearsal(deps.backups),
      disableInRehearsal(losses.checks),
    ],
    [deps.comparisons],
    [
      deps.drills,
      deps.reserve,
      deps.openIntents,
      deps.chainWatch,
      deps.snapshots,
      deps.approvals,
      deps.partialRestores,
      deps.folders,
      { start: restores.start, stop: () => restoresEnded },
    ],
    // The schedules save the results of the snapshots that have just ended.
    [{ stop: scheduleClock.stop }],
    [deps.repeats],
    // Their last round includes the audit entries of all others.
    [audit.anchors, audit.feeds],
    [deps.seenTime],
  ];

  return {
    start(): void {
      deps.supervisor.start(() => {
        for (const worker of groups.flat()) void worker.start?.();
      });
    },
    /** Ends running jobs with a reason. */
    async stop(): Promise<void> {
      deps.supervisor.stop();
      // This comes first, so that no restore starts sending data while other jobs end.
      restoresEnded = restores.stop(restoreGraceMs);
      for (const group of groups) await Promise.all(group.map((worker) => worker.stop()));
    },
  };
}
