// @ts-nocheck
/**
 * Preloaded (`node --import`) into the measured server, which is otherwise the program of `npm start`. Runs operations
 * for the benchmark as the user of the given cookie.
 */
import { subscribe } from "node:diagnostics_channel";
import { setTimeout as sleep } from "node:timers/promises";

/**
 * Frequent at the end, which is measured, and rare before, because each check takes some milliseconds of processor time
 * from Snapkeep and Consul.
 */
const lookEveryMs = { streaming: 200, ending: 50 };
const underWay = new Set(["taking", "uploading", "running", "interrupted", "planning", "applying"]);

let hasConsulFinished = false;
subscribe("undici:request:trailers", (/** @type {any} */ { request }) => {
  if (request.method === "GET" && request.path.startsWith("/v1/snapshot")) hasConsulFinished = true;
});

const getRuntime = () => globalThis[Symbol.for("snapkeep.runtime")];
const authenticate = (cookie) => getRuntime().sessions.authenticate(new Headers({ cookie }));

async function execute({ cookie, name, input, caller = null }) {
  const request = { requestId: "req-bench", address: "127.0.0.1", userAgent: "bench", door: "route" };
  return getRuntime().execute(name, caller ?? (await authenticate(cookie)), input, request);
}

/** Starts a long operation and waits for its end. The interval of the checks is configurable, to simulate pages. */
async function runToEnd({ cookie, name, input, read, everyMs }) {
  hasConsulFinished = false;
  const startedAt = performance.now();
  const caller = await authenticate(cookie);
  const { id } = await execute({ cookie, name, input, caller });
  for (;;) {
    const row = await execute({ cookie, name: read, input: { id }, caller });
    if (!underWay.has(row.state)) return { row, ms: performance.now() - startedAt };
    await sleep(everyMs ?? (hasConsulFinished ? lookEveryMs.ending : lookEveryMs.streaming));
  }
}

const answers = {
  execute,
  runToEnd,
  /** With PostgreSQL, a server listens before it has the lease. */
  async untilActive() {
    while (getRuntime() === undefined) await sleep(50);
  },
  endpoints: () => getRuntime().endpoints,
  job: async ({ job }) =>
    void (await (job === "metrics" ? getRuntime().metrics(null, {}) : getRuntime()[job]())),
  lap: () => globalThis[Symbol.for("snapkeep.bench.lap")](),
  /** Of all threads. */
  cpuMs: () => (process.cpuUsage().user + process.cpuUsage().system) / 1_000,
  peakMemory: async () => ({ bytes: process.resourceUsage().maxRSS * 1024 }),
};

process.on("message", async (/** @type {any} */ message) => {
  const { number, ask, ...rest } = message;
  const answer = answers[ask];
  if (answer === undefined) return;
  try {
    process.send?.({ number, value: await answer(rest) });
  } catch (error) {
    process.send?.({ number, failure: error.userMessage ?? String(error.stack ?? error), code: error.code });
  }
});
// The benchmark's channel must not keep a stopped server alive.
process.channel?.unref();
