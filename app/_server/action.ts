import "server-only";
import type { z } from "zod";
import type { ActionResult } from "#app/_client/server-actions/action-result.ts";
import { toPublicError } from "#core/kernel/errors.ts";
import type { Operations } from "#core/runtime/index.ts";
import { readRequestContext } from "./request.ts";
import { getRuntime } from "./runtime.ts";
import { getCurrentCaller } from "./session.ts";

type Input<Name extends keyof Operations> = z.input<Operations[Name]["input"]>;
type Output<Name extends keyof Operations> = z.output<Operations[Name]["output"]>;

/** Creates a server action from an operation. It returns errors and never throws. */
export function createServerAction<Name extends keyof Operations>(name: Name) {
  return async (input: Input<Name>): Promise<ActionResult<Output<Name>>> => {
    const context = await readRequestContext("action");
    return runAsActionResult(context.requestId, async () => {
      const output = await getRuntime().execute(name, await getCurrentCaller(), input, context);
      return output as Output<Name>;
    });
  };
}

export async function runAsActionResult<T>(
  requestId: string,
  work: () => Promise<T>,
): Promise<ActionResult<T>> {
  try {
    return { ok: true, data: await work() };
  } catch (error) {
    const failure = getRuntime().logFailure(error, { requestId }, "request rejected or failed");
    return { ok: false, error: toPublicError(failure, requestId) };
  }
}
