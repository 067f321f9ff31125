import type { PublicError } from "#core/kernel/errors.ts";
import { toFieldLabel } from "#core/kernel/operations/field-edits.ts";
import { ApiError } from "../requests/api.ts";
import { awaitActionResponse } from "./sending.ts";
import { handleUpgradeAndRethrow } from "./upgrade.ts";

/** The result of every server action. Actions never throw, because Next.js would remove the error's message. */
export type ActionResult<T> = { ok: true; data: T } | { ok: false; error: PublicError };

/** The data of an action, or its failure as the ApiError that useMutation and <ErrorPanel> understand. */
export function unwrapActionResult<T>(result: ActionResult<T>): T {
  if (result.ok) return result.data;
  throw new ApiError({ ...result.error, message: toFormMessage(result.error) });
}

/** The server names a field by its path in the API. In a form, `"config.port" must be…` is `Port must be…`. */
function toFormMessage({ message, field }: PublicError): string {
  const subject = `"${field}" `;
  if (field === undefined || !message.startsWith(subject)) return message;
  const name = field.split(".").findLast((part) => !/^\d+$/.test(part)) ?? field;
  const label = toFieldLabel(name) || name;
  return `${label.charAt(0).toUpperCase()}${label.slice(1)} ${message.slice(subject.length)}`;
}

/** `unwrapActionResult` for a promise. For changes, use `useActionAndRefresh`, which includes it. */
export async function awaitActionData<T>(result: Promise<ActionResult<T>>): Promise<T> {
  return unwrapActionResult(await awaitActionResponse(result).catch(handleUpgradeAndRethrow));
}
