import { setTimeout as sleep } from "node:timers/promises";
import { RequestFailed } from "../exit.ts";
import { type CommandIo, printToStderr } from "../io.ts";

const pauseMsMax = 1_000;
/** Long enough for a restart of the server, which then knows the result. */
const unreachedMsMax = 120_000;
/** Each attempt can be a plan, with its audit entries. */
const outagePauseMs = 3_000;
const busyMsMax = 600_000;

/** Asks until `read` returns something. The reads below /folders wait on the server. @returns the last error if the server refuses, or stays unreachable. */
export async function pollUntilEnded<Ended>(
  read: () => Promise<Ended | null>,
): Promise<Ended | RequestFailed> {
  let answeredMs = performance.now();
  for (let pauseMs = 25; ; pauseMs = Math.min(pauseMs * 1.25, pauseMsMax)) {
    try {
      const ended = await read();
      if (ended !== null) return ended;
      answeredMs = performance.now();
    } catch (error) {
      if (!(error instanceof RequestFailed)) throw error;
      if (!error.isTransient || performance.now() - answeredMs > unreachedMsMax) return error;
    }
    await sleep(pauseMs);
  }
}

/** Repeats a request for up to ten minutes while other work keeps the server from starting it. @throws RequestFailed */
export async function retryWhileBusy<Answer>(io: CommandIo, request: () => Promise<Answer>): Promise<Answer> {
  const endMs = performance.now() + busyMsMax;
  for (let isFirst = true; ; isFirst = false) {
    try {
      return await request();
    } catch (error) {
      if (!(error instanceof RequestFailed && error.isBusy) || performance.now() > endMs) throw error;
      if (isFirst) await printToStderr(io, `${error.message} Snapkeep keeps trying for ten minutes.`);
      await io.errors.flush();
      await sleep(pauseMsMax);
    }
  }
}

/** Repeats work that has written nothing yet, until Snapkeep and Consul have been unavailable for two minutes. */
export async function retryDuringOutage<Result>(
  io: CommandIo,
  work: () => Promise<Result>,
  describeOutage: (result: Result) => string | null = () => null,
): Promise<Result> {
  let endMs: number | undefined;
  for (;;) {
    const isOver = (): boolean => endMs !== undefined && performance.now() > endMs;
    let outageText: string | null;
    try {
      const result = await work();
      outageText = describeOutage(result);
      if (outageText === null || isOver()) return result;
    } catch (error) {
      if (!(error instanceof RequestFailed && error.isTransient) || error.isBusy || isOver()) throw error;
      outageText = error.message;
    }
    if (endMs === undefined)
      await printToStderr(io, `${outageText} The command keeps trying for two minutes.`);
    await io.errors.flush();
    endMs ??= performance.now() + unreachedMsMax;
    await sleep(outagePauseMs);
  }
}
