import type { z } from "zod";
import { AppError } from "#core/kernel/errors.ts";
import type { Caller, Operation } from "#core/kernel/operations/operation.ts";
import { describeUnreportedTwoFactor } from "../names.ts";

type Need = Operation<z.ZodType, z.ZodType, unknown>["signIn"];

/**
 * Why the sign-in policy keeps this caller from an operation with this need, or null. A session without required
 * two-factor authentication counts as not signed in.
 */
export function findSessionPolicyError(caller: Caller, need?: Need): AppError | null {
  if (caller.kind !== "person" || caller.lacks === undefined || need === "any") return null;
  switch (caller.lacks) {
    case "enrollment":
      return need === "enrolling" ? null : createTwoFactorRequiredError("Set it up to continue.");
    // Such a session can't enroll, or the password would be enough to add an app and get past the passkey.
    case "two-factor":
      return createTwoFactorRequiredError(
        caller.isFromProvider
          ? describeUnreportedTwoFactor(caller.signedInWith)
          : "Sign in with it to continue.",
      );
    case "recent":
      return need === undefined ? null : createConfirmationRequiredError();
    default:
      return caller.lacks satisfies never;
  }
}

const createTwoFactorRequiredError = (todo: string) =>
  new AppError("unauthenticated", `Two-factor authentication is required. ${todo}`);

export const createConfirmationRequiredError = (): AppError =>
  new AppError(
    "confirmation_required",
    "This action requires a recent sign-in. Confirm your identity to continue.",
    { isPublic: true },
  );
