import type { Logger } from "../logger.ts";
import type { Clock } from "../time/clock.ts";
import { minuteMs } from "../time/durations.ts";
import { type RunRound, supervision } from "./round-state.ts";
import type { WorkerName } from "./worker-names.ts";

export const stalledAfterMinutes = 30;
const pulseEveryMs = 1_000;
/** If a pulse takes longer, the process was frozen. The monotonic clock of a paused container or VM runs on. */
const frozenAfterMs = 10_000;
/** A round only counts as stalled after this many pulses, so that a jump of the clock isn't enough. */
const pulsesLeast = 3;

/** `unproven`: no round has succeeded since the start, or since the last one that failed. */
export type WorkerState = { name: WorkerName; state: "works" | "unproven" | "hangs" | "fails" };
export type Supervisor = ReturnType<typeof createSupervisor>;

type Moment = { awakeMs: number; pulses: number };
type Worker = {
  name: WorkerName;
  hasWorked: boolean;
  running: { progressAt: Moment; hasFailed: boolean } | null;
  /** The first and the last of the latest rounds, if they all failed. */
  failures: { first: Moment; last: Moment } | null;
};

const isPastStallLimit = (from: Moment, to: Moment): boolean =>
  to.awakeMs - from.awakeMs >= stalledAfterMinutes * minuteMs && to.pulses - from.pulses >= pulsesLeast;

/** Knows which workers hang or keep failing. It needs no database and no worker, so it can tell whatever has stopped. */
export function createSupervisor({ clock, log }: { clock: Pick<Clock, "monotonicMs">; log: Logger }) {
  const workers: Worker[] = [];
  let timer: NodeJS.Timeout | undefined;
  let pulses = 0;
  let frozenMs = 0;
  let lastSeenMs = performance.now();

  function captureMoment(): Moment {
    const gapMs = performance.now() - lastSeenMs;
    lastSeenMs += gapMs;
    if (gapMs > frozenAfterMs) frozenMs += gapMs;
    return { awakeMs: clock.monotonicMs() - frozenMs, pulses };
  }

  function registerWorker(name: WorkerName): RunRound {
    const worker: Worker = { name, hasWorked: false, running: null, failures: null };
    workers.push(worker);
    return async (work) => {
      const round = {
        progressAt: captureMoment(),
        hasFailed: false,
        noteProgress(): void {
          round.progressAt = captureMoment();
        },
        noteFailure(): void {
          round.hasFailed = true;
        },
      };
      worker.running = round;
      await supervision.run({ round }, work);
      worker.running = null;
      worker.failures = round.hasFailed
        ? { first: worker.failures?.first ?? captureMoment(), last: captureMoment() }
        : null;
      if (round.hasFailed || worker.hasWorked) return;
      worker.hasWorked = true;
      log.debug({ worker: name }, "worker has finished its first round");
    };
  }

  function judgeWorkerState({ running, failures, hasWorked }: Worker): WorkerState["state"] {
    if (running !== null && isPastStallLimit(running.progressAt, captureMoment())) return "hangs";
    if (failures !== null && isPastStallLimit(failures.first, failures.last)) return "fails";
    return hasWorked && failures === null ? "works" : "unproven";
  }

  return {
    listWorkerStates: (): WorkerState[] =>
      workers.map((worker) => ({ name: worker.name, state: judgeWorkerState(worker) })),
    /** Supervises every loop of `createRounds` that `startWorkers` starts. */
    start(startWorkers: () => void): void {
      timer = setInterval(() => {
        pulses = captureMoment().pulses + 1;
      }, pulseEveryMs).unref();
      supervision.run({ enroll: registerWorker }, startWorkers);
    },
    stop: (): void => clearInterval(timer),
  };
}
