import { hasConsulErrorText } from "#core/engine/consul/index.ts";
import { toDatabaseFullError } from "#core/engine/db/index.ts";
import { AppError, type ErrorCode, toAppError } from "#core/kernel/errors.ts";
import { isOutOfSpace } from "#core/kernel/files/out-of-space.ts";
import type { PlanRunEnd } from "../outcome/outcome.ts";

/** Like `toAppError`, but a full disk is no internal error. */
export function toPlanFailure(error: unknown): AppError {
  const failure = toDatabaseFullError(error) ?? toAppError(error);
  if (failure.code !== "internal" || !isOutOfSpace(failure.cause)) return failure;
  const userMessage = "The disk of Snapkeep's data folder is full. Free up space, then try again.";
  return new AppError("storage_full", userMessage, { cause: error });
}

/** Why a run has left writes undone without throwing. null: nothing has gone wrong. */
export function findRunEndCode({ stopped, stoppedBy, firstRefusal = null }: PlanRunEnd): ErrorCode | null {
  if (firstRefusal !== null)
    return hasConsulErrorText("denied", firstRefusal) ? "consul_denied" : "consul_error";
  if (stoppedBy !== null) return "consul_unreachable";
  return stopped ? "stopping" : null;
}
