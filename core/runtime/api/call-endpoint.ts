import { setTimeout as sleep } from "node:timers/promises";
import { isAppError } from "#core/kernel/errors.ts";
import type { Caller, RequestContext } from "#core/kernel/operations/operation.ts";
import { folderObjectRef, isRevertRefused, planRevertInput } from "#core/restore/folders/contract.ts";
import type { ExecuteByName } from "../operations.ts";
import type { ApiEndpoint } from "./endpoints.ts";

/** Proxies end a request after a minute of silence. */
export const waitSecondsMax = 50;
const pauseMsMax = 250;
const busyPauseMs = 1_000;
const runningStates: readonly string[] = ["waiting", "taking", "planning", "applying", "undoing"];

type ApiCall = {
  caller: Caller;
  input: Record<string, unknown>;
  /** The header `Prefer`. */
  prefer: string | null;
  request: RequestContext;
};
type ApiResult = { status: number; output: unknown };

/** The seconds of `Prefer: wait=N` (RFC 7240). Without a number, it is the longest wait. null: it isn't asked for. */
export function parseWaitSeconds(prefer: string | null): number | null {
  const match = /(?:^|,)\s*wait\s*(?:=\s*"?(\d+)"?\s*)?(?:[,;]|$)/i.exec(prefer ?? "");
  return match && Math.min(Number(match[1] ?? waitSecondsMax), waitSecondsMax);
}

/** Runs the operation of an endpoint, and waits for its job if the request asks for that. Each step is an operation of its own. */
export function createEndpointCaller(deps: { execute: ExecuteByName; isStopping: () => boolean }) {
  const { execute } = deps;

  return async function callEndpoint(endpoint: ApiEndpoint, call: ApiCall): Promise<ApiResult> {
    const { operation, waitsWith, method } = endpoint;
    const { caller, input, request } = call;
    const startedMs = performance.now();
    const output = await execute(operation, caller, input, request);
    const apply = operation === "folders.planRevert" ? planRevertInput.parse(input).apply : undefined;
    const waitSeconds = parseWaitSeconds(call.prefer) ?? (apply === undefined ? null : waitSecondsMax);
    if (waitsWith === undefined || waitSeconds === null) return { status: endpoint.status, output };

    const { id } = folderObjectRef.parse(output);
    const hasTime = (): boolean => performance.now() - startedMs < waitSeconds * 1_000 && !deps.isStopping();
    const waitForEnd = async () => {
      for (let pauseMs = 5; ; pauseMs = Math.min(pauseMs * 1.1, pauseMsMax)) {
        const job = await execute(waitsWith, caller, method === "GET" ? input : { id }, request);
        if (!runningStates.includes(job.state) || !hasTime()) return job;
        await sleep(pauseMs);
      }
    };
    async function applyWhenFree(): Promise<void> {
      try {
        await execute("folders.applyRevert", caller, { ...apply, id }, request);
      } catch (error) {
        if (!isAppError(error) || !error.retryable || !hasTime()) throw error;
        await sleep(busyPauseMs);
        await applyWhenFree();
      }
    }

    let job = await waitForEnd();
    // An error wouldn't name the snapshot to revert to instead.
    if (apply !== undefined && job.state === "planned" && !isRevertRefused(job, apply.accepted)) {
      await applyWhenFree();
      job = await waitForEnd();
    }
    if (runningStates.includes(job.state)) return { status: endpoint.status, output: { ...output, ...job } };
    // `curl --retry` repeats a 503. An age would mean another snapshot by then.
    const isRepeatable =
      apply !== undefined && "isOutage" in job && job.isOutage && job.snapshotId === String(input.to).trim();
    return { status: isRepeatable ? 503 : 200, output: job };
  };
}
