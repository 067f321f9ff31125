import type { PublicError } from "#core/kernel/errors.ts";
import { ApiError } from "../requests/api.ts";
import { awaitActionResponse } from "./sending.ts";
import { handleUpgradeAndRethrow } from "./upgrade.ts";

/** The result of every server action. Actions never throw, because Next.js would remove the error's message. */
export type ActionResult<T> = { ok: true; data: T } | { ok: false; error: PublicError };

/** The data of an action, or its failure as the ApiError that useMutation and <ErrorPanel> understand. */
function unwrapActionResult<T>(result: ActionResult<T>): T {
  if (result.ok) return result.data;
  throw new ApiError(result.error);
}

/** `unwrapActionResult` for a promise. For changes, use `useActionAndRefresh`, which includes it. */
export async function awaitActionData<T>(result: Promise<ActionResult<T>>): Promise<T> {
  return unwrapActionResult(await awaitActionResponse(result).catch(handleUpgradeAndRethrow));
}
