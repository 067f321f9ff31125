import { once } from "node:events";
import { startThread } from "#core/kernel/start-thread.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";
import { type SimulatedYear, simulateRetentionYear } from "./simulate.ts";

/** Up to this number, simulating is faster than starting a thread. */
const fewSnapshots = 200;

/** Simulates in a thread if it would block other requests. */
export async function simulateInThread(
  ...year: Parameters<typeof simulateRetentionYear>
): Promise<SimulatedYear> {
  const [, { last, hourly }] = year;
  if (Math.max(last, hourly) <= fewSnapshots) return simulateRetentionYear(...year);
  const thread = startThread("year-thread", "core/backup/retention/year-thread.ts", { workerData: year });
  const [text] = await once(thread, "message");
  return parseTransientJson(text);
}
