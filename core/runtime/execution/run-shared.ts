import type { z } from "zod";
import type { OperationRunContext } from "#core/engine/db/index.ts";
import type { Operation } from "#core/kernel/operations/operation.ts";

type AnyOperation = Pick<Operation<z.ZodType, z.ZodType, OperationRunContext>, "run" | "sharesRun">;
type Queue = { last: Promise<void>; waiting: Map<string, Promise<unknown>> };
const queues = new WeakMap<AnyOperation, Queue>();
const ignoreResult = (): void => undefined;

/**
 * Runs an operation. With `sharesRun`, calls run one at a time, and equal waiting calls share the next run. No call gets
 * the result of a run that began before it, because that could lack the caller's last change.
 */
export function runOrJoinQueuedRun(
  operation: AnyOperation,
  context: OperationRunContext,
  input: unknown,
): unknown {
  if (operation.sharesRun !== true) return operation.run(context, input);
  const queue = queues.getOrInsertComputed(operation, () => ({
    last: Promise.resolve(),
    waiting: new Map(),
  }));
  const key = JSON.stringify([context.caller, input]);
  const waitingRun = queue.waiting.get(key);
  if (waitingRun !== undefined) return waitingRun;
  const run = queue.last.then(() => {
    queue.waiting.delete(key);
    return operation.run(context, input);
  });
  queue.waiting.set(key, run);
  queue.last = run.then(ignoreResult, ignoreResult);
  return run;
}
