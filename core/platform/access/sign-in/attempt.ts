import { AsyncLocalStorage } from "node:async_hooks";
import type { AppError } from "#core/kernel/errors.ts";

/** A sign-in in progress. */
export type SignInAttempt = {
  /** For the session and the audit log: "password", "password and code", "passkey" or the provider's name. */
  method: string;
  address: string;
  /** When the user proved their identity, and whether with two-factor authentication. */
  proof: { provedAt: Date; twoFactor: boolean };
  /** Called before every session starts. @returns the reason for a rejection, or null. */
  admit(userId: string): Promise<AppError | null>;
  /** Why no session started. */
  refusal: AppError | null;
  /** Receives the errors that the sign-in library only logs, such as the identity provider's response. */
  noteLibraryError?: (message: string, cause: unknown) => void;
};

/**
 * The current attempt. The sign-in library starts sessions in the middle of its own code. It checks the attempt there,
 * so that sessions only start through our own functions.
 */
const attempts = new AsyncLocalStorage<SignInAttempt>();

export const getCurrentSignInAttempt = () => attempts.getStore() ?? null;
export const withSignInAttempt = <T>(attempt: SignInAttempt, work: () => Promise<T>): Promise<T> =>
  attempts.run(attempt, work);
