/**
 * Preloaded (`node --import`) into the measured server, which is otherwise the program of `npm start`. Runs operations
 * for the benchmark as the user of the given cookie.
 */
import { subscribe } from "node:diagnostics_channel";
import { setTimeout as sleep } from "node:timers/promises";
import type { Caller, RequestContext } from "#core/kernel/operations/operation.ts";
import type { Runtime } from "#core/runtime/index.ts";
import type { OperationName } from "#testing/runtime.ts";

export type BenchJob = "checkLive" | "checkRemovals" | "copy" | "metrics" | "summarize" | "sweep" | "watch";
/** Each answer reads only the fields that it needs. */
export type BenchQuestion = {
  cookie: string;
  name: OperationName;
  input: unknown;
  read: OperationName;
  everyMs?: number;
  job: BenchJob;
};
export type BenchAnswers = typeof answers;
export type BenchReply<Value> = { number: number; value: Value; failure?: string; code?: string };
/** The times since the last lap. fleet/pauses.ts takes them. */
export type LapTimes = { ms: number; cpuMs: number; pauseMs: number; pauseCpuMs: number };

/**
 * Frequent at the end, which is measured, and rare before, because each check takes some milliseconds of processor time
 * from Snapkeep and Consul.
 */
const lookEveryMs = { streaming: 200, ending: 50 };
const underWay = new Set(["taking", "uploading", "running", "interrupted", "planning", "applying"]);

let hasConsulFinished = false;
subscribe("undici:request:trailers", (message) => {
  const { request } = message as { request: { method: string; path: string } };
  if (request.method === "GET" && request.path.startsWith("/v1/snapshot")) hasConsulFinished = true;
});

const getRuntime = (): Runtime => Reflect.get(globalThis, Symbol.for("snapkeep.runtime"));
const authenticate = (cookie: string) => getRuntime().sessions.authenticate(new Headers({ cookie }));

function execute(name: OperationName, caller: Caller | null, input: unknown): Promise<unknown> {
  const request: RequestContext = {
    requestId: "req-bench",
    address: "127.0.0.1",
    userAgent: "bench",
    door: "route",
  };
  return getRuntime().execute(name, caller, input, request);
}

/** Starts a long operation and waits for its end. The interval of the checks is configurable, to simulate pages. */
async function runToEnd({
  cookie,
  name,
  input,
  read,
  everyMs,
}: BenchQuestion): Promise<{ row: unknown; ms: number }> {
  hasConsulFinished = false;
  const startedAt = performance.now();
  const caller = await authenticate(cookie);
  const { id } = (await execute(name, caller, input)) as { id: string };
  for (;;) {
    const row = (await execute(read, caller, { id })) as { state: string };
    if (!underWay.has(row.state)) return { row, ms: performance.now() - startedAt };
    await sleep(everyMs ?? (hasConsulFinished ? lookEveryMs.ending : lookEveryMs.streaming));
  }
}

const answers = {
  execute: async ({ cookie, name, input }: BenchQuestion) => execute(name, await authenticate(cookie), input),
  runToEnd,
  /** With PostgreSQL, a server listens before it has the lease. */
  async untilActive() {
    while (getRuntime() === undefined) await sleep(50);
  },
  endpoints: () => getRuntime().endpoints,
  job: async ({ job }: BenchQuestion) =>
    void (await (job === "metrics" ? getRuntime().metrics(null, {}) : getRuntime()[job]())),
  lap: (): LapTimes => Reflect.get(globalThis, Symbol.for("snapkeep.bench.lap"))(),
  /** Of all threads. */
  cpuMs: () => (process.cpuUsage().user + process.cpuUsage().system) / 1_000,
  peakMemory: async () => ({ bytes: process.resourceUsage().maxRSS * 1024 }),
};

process.on(
  "message",
  async ({ number, ask, ...question }: BenchQuestion & { number: number; ask: keyof BenchAnswers }) => {
    if (!Object.hasOwn(answers, ask)) return;
    try {
      process.send?.({ number, value: await answers[ask](question) });
    } catch (error) {
      const { userMessage, stack, code }: Record<string, unknown> = Object(error);
      process.send?.({ number, failure: userMessage ?? String(stack ?? error), code });
    }
  },
);
// The benchmark's channel must not keep a stopped server alive.
process.channel?.unref();
