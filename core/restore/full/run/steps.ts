import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { RestoreStep } from "../contract.ts";
import type { RestoreStore } from "../store.ts";

export type RestoreStepRecorder = ReturnType<typeof createRestoreStepRecorder>;
type EndState = "done" | "failed" | "skipped";

/** Records the steps of a restore while they happen, so that they survive a crash. */
export function createRestoreStepRecorder(deps: {
  store: RestoreStore;
  clock: Clock;
  log: Logger;
  restoreId: string;
}) {
  const { store, clock, restoreId } = deps;
  const write = createEventWriter(deps.log);

  const addEvent = (event: { kind: "log" | "step"; step?: RestoreStep; state?: EndState; text: string }) => {
    const at = new Date(clock.nowMs());
    return write(async () => {
      await store.addEvent({ restoreId, at, ...event });
    });
  };

  /** Starts a step. @returns a function that ends it. */
  async function begin(step: RestoreStep, text: string) {
    const beganMs = clock.monotonicMs();
    const at = new Date(clock.nowMs());
    let id: number | null = null;
    await write(async () => {
      const event = { restoreId, at, kind: "step", step, state: "running", text } as const;
      id = (await store.addEvent(event)).id;
    });
    return (state: EndState, endText: string) => endStep(() => id, state, endText, beganMs);
  }

  function endStep(
    getEventId: () => number | null,
    state: EndState,
    text: string,
    beganMs: number,
  ): Promise<void> {
    const at = new Date(clock.nowMs());
    const tookMs = Math.round(clock.monotonicMs() - beganMs);
    return write(async () => {
      const id = getEventId();
      if (id !== null) await store.updateEvent(id, { state, at, tookMs, text });
    });
  }

  return {
    /** Repeats failed writes. */
    flush: (): Promise<void> => write(async () => undefined),
    log: (text: string): Promise<void> => addEvent({ kind: "log", text }),

    /** A skipped step with its reason. */
    recordSkipped: (step: RestoreStep, text: string): Promise<void> =>
      addEvent({ kind: "step", step, state: "skipped", text }),

    /** A step without a duration. */
    recordDone: (step: RestoreStep, text: string): Promise<void> =>
      addEvent({ kind: "step", step, state: "done", text }),
    recordFailed: (step: RestoreStep, text: string): Promise<void> =>
      addEvent({ kind: "step", step, state: "failed", text }),

    /** Starts a step, or continues that of an earlier process. @returns a function that ends it. */
    async beginOrResume(step: RestoreStep): Promise<(state: EndState, text: string) => Promise<void>> {
      const events = await store.listSteps(restoreId).catch((error: unknown) => {
        deps.log.warn({ err: error, restoreId }, "steps of a restore could not be read");
        return [];
      });
      const runningEvent = events.find((event) => event.step === step && event.state === "running");
      if (runningEvent === undefined) return begin(step, "");
      const agoMs = Math.max(0, clock.nowMs() - runningEvent.at.getTime());
      return (state, text) => endStep(() => runningEvent.id, state, text, clock.monotonicMs() - agoMs);
    },

    /** Runs a step. If `work` throws, the step ends as failed with its message. */
    async run<T>(
      step: RestoreStep,
      text: string,
      work: (setText: (text: string) => void) => Promise<T>,
    ): Promise<T> {
      const endRunningStep = await begin(step, text);
      let endText = text;
      try {
        const result = await work((newText) => {
          endText = newText;
        });
        await endRunningStep("done", endText);
        return result;
      } catch (error) {
        endText = error instanceof Error && "userMessage" in error ? String(error.userMessage) : endText;
        await endRunningStep("failed", endText);
        throw error;
      }
    },
  };
}

/** Writes an event now or later. Never throws. */
type WriteEvent = (work: () => Promise<void>) => Promise<void>;

/** How many unwritten events are kept while the database fails. The latest events are the most useful. */
const keptMax = 200;

/**
 * Steps and log lines are only informative, so a failed write must not change the outcome of a restore. Failed writes
 * are repeated before the next one, in order.
 */
function createEventWriter(log: Logger): WriteEvent {
  const waiting: (() => Promise<void>)[] = [];
  let tail: Promise<void> = Promise.resolve();

  async function flushPendingEvents(): Promise<void> {
    for (let next = waiting[0]; next !== undefined; next = waiting[0]) {
      try {
        await next();
      } catch (error) {
        log.warn({ err: error, waiting: waiting.length }, "an event of a restore could not be written yet");
        return;
      }
      waiting.shift();
    }
  }

  return (work) => {
    waiting.push(work);
    // Drops the second oldest event, because the oldest may be being written.
    if (waiting.length > keptMax) waiting.splice(1, 1);
    tail = tail.then(flushPendingEvents);
    return tail;
  };
}
