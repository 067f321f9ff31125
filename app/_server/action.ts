import "server-only";
import type { z } from "zod";
import type { ActionResult } from "#app/_client/server-actions/action-result.ts";
import { type PublicError, toPublicError } from "#core/kernel/errors.ts";
import { toFieldLabel } from "#core/kernel/operations/field-edits.ts";
import type { RequestContext } from "#core/kernel/operations/operation.ts";
import type { Operations } from "#core/runtime/index.ts";
import { readRequestContext } from "./request.ts";
import { getRuntime } from "./runtime.ts";
import { getCurrentCaller } from "./session.ts";

type Input<Name extends keyof Operations> = z.input<Operations[Name]["input"]>;
type Output<Name extends keyof Operations> = z.output<Operations[Name]["output"]>;

/** Creates a server action from an operation. It returns errors and never throws. */
export function createServerAction<Name extends keyof Operations>(name: Name) {
  return async (input: Input<Name>): Promise<ActionResult<Output<Name>>> =>
    runAsActionResult(async (context) => {
      const output = await getRuntime().execute(name, await getCurrentCaller(), input, context);
      return output as Output<Name>;
    });
}

export async function runAsActionResult<T>(
  work: (context: RequestContext) => Promise<T>,
): Promise<ActionResult<T>> {
  const context = await readRequestContext("action");
  const { requestId } = context;
  try {
    return { ok: true, data: await work(context) };
  } catch (error) {
    const failure = getRuntime().logFailure(error, { requestId }, "request rejected or failed");
    const publicError = toPublicError(failure, requestId);
    return { ok: false, error: { ...publicError, message: toFormMessage(publicError) } };
  }
}

/** An operation names a field by its path in the API. In a form, `"config.port" must be…` is `Port must be…`. */
function toFormMessage({ message, field }: PublicError): string {
  const subject = `"${field}" `;
  if (field === undefined || !message.startsWith(subject)) return message;
  const name = field.split(".").findLast((part) => !/^\d+$/.test(part)) ?? field;
  const label = toFieldLabel(name) || name;
  return `${label.charAt(0).toUpperCase()}${label.slice(1)} ${message.slice(subject.length)}`;
}
