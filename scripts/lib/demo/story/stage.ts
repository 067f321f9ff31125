import { fileURLToPath } from "node:url";
import { readEnv } from "#core/kernel/env.ts";
import { newRequestId } from "#core/kernel/ids.ts";
import { createLogger } from "#core/kernel/logger.ts";
import type { Caller, RequestContext } from "#core/kernel/operations/operation.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { environmentClusterId } from "#core/platform/clusters/names.ts";
import { buildRuntime } from "#core/runtime/index.ts";
import type { ConsulTarget } from "#testing/consul-http.ts";
import type { InputOf, OperationName, OutputOf } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

/** What the demo tells the story. */
export type Setting = {
  /** The demo's own servers, by datacenter. The story writes to no others. */
  consul: { dc1: ConsulTarget; dc2: ConsulTarget };
  webhookUrl: string;
  /** The time between scheduled snapshots. It has to divide 12. */
  everyHours: number;
};

export type Stage = Awaited<ReturnType<typeof openStage>>;

export const clusterId = environmentClusterId;
export const dc1 = { clusterId, datacenter: "dc1" };
export const dc2 = { clusterId, datacenter: "dc2" };

/** The story always runs as a bundle, which has them next to it. */
const migrationsFolder = fileURLToPath(new URL("migrations", import.meta.url));

export const newRequest = (door: RequestContext["door"] = "action"): RequestContext => ({
  requestId: newRequestId(),
  address: "127.0.0.1",
  userAgent: "the demo's story",
  door,
});

/** Waits for a job of Snapkeep. The limit is for a very busy host. */
export const waitForJob = <T>(what: string, probe: () => Promise<T | null>): Promise<T> =>
  waitFor(what, probe, { intervalMs: 100, timeoutMs: 300_000 });

/** Starts a Snapkeep without an HTTP server, whose clock shows `startMs`. */
export async function openStage(setting: Setting, startMs: number) {
  let behindMs = Date.now() - startMs;
  const nowMs = () => Date.now() - behindMs;
  const runtime = await buildRuntime({
    env: readEnv(process.env),
    log: createLogger("warn"),
    migrationsFolder,
    clock: { nowMs, monotonicMs: () => performance.now() },
    // The schedules notice a jump at once. The story runs the deletion check itself, when something was deleted.
    scheduleEveryMs: 50,
    drillScheduleEveryMs: 1_000,
    liveChecksEveryMs: dayMs,
  });
  return {
    ...setting,
    runtime,
    nowMs,
    /** Sets the clock ahead. It never goes back, and never passes the real time. */
    jumpTo(atMs: number): void {
      behindMs = Math.max(0, Math.min(behindMs, Date.now() - atMs));
    },
    /** Runs an operation, with the permission check and the audit entry of a request. */
    act<Name extends OperationName>(caller: Caller, name: Name, input: InputOf<Name>) {
      const request = newRequest(caller.kind === "token" ? "route" : "action");
      return runtime.execute(name, caller, input, request) as Promise<OutputOf<Name>>;
    },
  };
}
