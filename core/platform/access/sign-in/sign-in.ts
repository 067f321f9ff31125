import type { Database } from "#core/engine/db/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { UserCaller } from "#core/kernel/operations/operation.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { Passkeys } from "../credentials/passkeys.ts";
import type { Passwords } from "../credentials/passwords.ts";
import {
  hashRecoveryCode,
  type SecondFactor,
  wrongCodeText,
  wrongRecoveryCodeText,
} from "../credentials/second-factor.ts";
import type { AccessStore } from "../store.ts";
import { type LocalSignIn, listFallbackAdministrators } from "../users/administrators.ts";
import { type SignInAttempt, withSignInAttempt } from "./attempt.ts";
import type { Auth } from "./auth.ts";
import { listKnownAddresses, noteAddress } from "./known-addresses.ts";
import { toAuthLibraryHeaders, toCookieHeader } from "./request-headers.ts";
import { type Throttle, toClientNetwork } from "./throttle.ts";

export type SignedIn = { caller: UserCaller; setCookies: string[] };
/** A session, or the next step. In the second case, the cookies only contain the finished steps. */
export type SignInAnswer =
  ({ next: "done" } & SignedIn) | { next: "code" | "password"; caller: null; setCookies: string[] };

type PasswordAttempt = { username: string; password: string; newPassword?: string };
export type CodeAttempt = {
  code?: string;
  recoveryCode?: string;
  newPassword?: string;
};

/** Signs in local users: with a password, a code after it, or a passkey. */
export function createLocalSignIn(deps: {
  db: Database;
  auth: Auth;
  store: AccessStore;
  clock: Clock;
  throttle: Throttle;
  passwords: Passwords;
  secondFactor: SecondFactor;
  passkeys: Passkeys;
  mode: LocalSignIn;
  provider: string | null;
  authenticate: (headers: Headers) => Promise<UserCaller | null>;
}) {
  const { db, auth, store, clock, throttle, passwords, secondFactor, passkeys } = deps;

  const createAttempt = (method: string, address: string): SignInAttempt => ({
    method,
    address,
    proof: { provedAt: new Date(clock.nowMs()), twoFactor: method !== "password" },
    refusal: null,
    admit: findSignInRefusal,
  });

  /** At this point, users have proven their identity, so they can learn the reason. */
  async function findSignInRefusal(userId: string): Promise<AppError | null> {
    const user = await store.findUser(userId);
    const createForbiddenError = (userMessage: string) => new AppError("forbidden", userMessage);
    if (user === null || user.disabledAt !== null)
      return createForbiddenError("This account is disabled. Contact your Snapkeep administrator.");
    if (deps.mode === "all" || deps.provider === null || user.breakGlass) return null;
    const fallback = listFallbackAdministrators(await store.listUsers(), deps.mode);
    if (fallback.some((fallbackUser) => fallbackUser.id === userId)) return null;
    return createForbiddenError(
      `Only break-glass accounts can sign in with a password. Continue with ${deps.provider}, or use a break-glass account if it is down.`,
    );
  }

  async function isKnownAddress(userId: string | null, address: string): Promise<boolean> {
    return (
      userId !== null && (await listKnownAddresses(store, clock, userId)).includes(toClientNetwork(address))
    );
  }

  /** Finishes a sign-in. The session only stays if no step is missing. */
  async function finalizeSession(
    setCookies: string[],
    address: string,
    newPassword?: string,
    wasOneTime = false,
  ): Promise<SignInAnswer> {
    const caller = await deps.authenticate(new Headers({ cookie: toCookieHeader(setCookies) }));
    if (caller === null) throw createWrongPasswordError();
    try {
      const mustChange = await passwords.mustChangeOrThrowIfExpired(caller.userId);
      // The one-time password was used elsewhere during this sign-in.
      if (wasOneTime && !mustChange) throw createWrongPasswordError();
      if (mustChange) {
        if (newPassword === undefined) return await endIncompleteSession(caller);
        const { userId } = caller;
        if (!(await db.transaction((tx) => passwords.replaceOneTime(userId, newPassword, tx))))
          throw createWrongPasswordError();
      }
    } catch (error) {
      await store.endSession(caller.userId, caller.sessionId);
      throw error;
    }
    await store.changeUser(caller.userId, { lastSignInAt: new Date(clock.nowMs()) });
    await noteAddress(store, clock, caller.userId, toClientNetwork(address));
    return { next: "done", caller, setCookies };
  }

  async function findPendingSignIn(headers: Headers): Promise<{ userId: string; name: string } | null> {
    const libraryHeaders = toAuthLibraryHeaders(headers, "unknown", "two_factor");
    const pendingSignIn = await auth.api.pendingSecondFactor({ headers: libraryHeaders });
    const user = pendingSignIn === null ? null : await store.findUser(pendingSignIn.userId);
    return user === null ? null : { userId: user.id, name: user.username ?? user.name };
  }

  async function endIncompleteSession(caller: UserCaller): Promise<SignInAnswer> {
    await store.endSession(caller.userId, caller.sessionId);
    return { next: "password", caller: null, setCookies: [] };
  }

  return {
    /** The user whose code this browser must still enter, or null. */
    findPendingSignIn,

    /**
     * @throws AppError `unauthenticated` with the same text for all reasons, `rate_limited` after too many failures.
     */
    async signInWithPassword(
      input: PasswordAttempt,
      headers: Headers,
      address: string,
    ): Promise<SignInAnswer> {
      const { username, password, newPassword } = input;
      const user = await store.findUserByName(username);
      const markSucceeded = throttle.countAttemptOrThrow(
        username,
        address,
        await isKnownAddress(user?.id ?? null, address),
      );
      const wasOneTime = user !== null && (await passwords.hasOneTime(user.id));
      const attempt = createAttempt("password", address);
      const verifyPassword = () =>
        auth.api.signInUsername({
          body: { username, password },
          headers: toAuthLibraryHeaders(headers, address, null),
          returnHeaders: true,
        });
      const { response, headers: answer } = await withSignInAttempt(attempt, verifyPassword).catch(
        (error: unknown) => {
          throw attempt.refusal ?? (isRefusal(error) ? createWrongPasswordError() : error);
        },
      );
      if (user === null || response === null) throw createWrongPasswordError();
      markSucceeded();
      await passwords.upgradeHash(user.id, password);
      const setCookies = answer.getSetCookie();
      if (!("twoFactorRedirect" in response))
        return finalizeSession(setCookies, address, newPassword, wasOneTime);
      const mustChoosePassword =
        newPassword === undefined && (await passwords.mustChangeOrThrowIfExpired(user.id));
      return mustChoosePassword
        ? { next: "password", caller: null, setCookies: [] }
        : { next: "code", caller: null, setCookies };
    },

    /** @throws AppError `unauthenticated` for a wrong or used code, and when the password was too long ago. */
    async signInWithCode(input: CodeAttempt, headers: Headers, address: string): Promise<SignInAnswer> {
      const pendingSignIn = await findPendingSignIn(headers);
      if (pendingSignIn === null) throw createExpiredSignInError();
      const { userId } = pendingSignIn;
      const markSucceeded = throttle.countAttemptOrThrow(
        `code ${userId}`,
        address,
        await isKnownAddress(userId, address),
      );
      const row = await secondFactor.findEnabledApp(userId);
      if (row === null) throw createExpiredSignInError();
      const libraryHeaders = toAuthLibraryHeaders(headers, address, "two_factor");
      const attempt = createAttempt("password and code", address);
      const { code = "", recoveryCode } = input;
      if (recoveryCode !== undefined) await secondFactor.assertRecoveryCodesReadable(row);
      // If two sign-ins use the same code, only one gets its time step. For a used code, the library is only called to
      // count the failure.
      const step = recoveryCode === undefined ? await secondFactor.findCodeTimeStep(row, code) : null;
      const codeToVerify = step !== null ? code : "";
      if (step !== null && !(await db.transaction((tx) => secondFactor.consumeTimeStep(userId, step, tx))))
        throw createWrongCodeError(input);
      const verifyCode = () =>
        recoveryCode === undefined
          ? auth.api.verifyTOTP({
              body: { code: codeToVerify },
              headers: libraryHeaders,
              returnHeaders: true,
            })
          : auth.api.verifyBackupCode({
              body: { code: hashRecoveryCode(recoveryCode) },
              headers: libraryHeaders,
              returnHeaders: true,
            });
      const { headers: answer } = await withSignInAttempt(attempt, verifyCode).catch((error: unknown) => {
        throw attempt.refusal ?? (isRefusal(error) ? toTwoFactorCodeError(error, input) : error);
      });
      markSucceeded();
      return finalizeSession(answer.getSetCookie(), address, input.newPassword);
    },

    /**
     * @throws AppError `unauthenticated` if the passkey is unknown or its response is invalid, `forbidden` until the
     * user has replaced a one-time password.
     */
    async signInWithPasskey(response: unknown, headers: Headers, address: string): Promise<SignInAnswer> {
      const markSucceeded = throttle.countAttemptOrThrow("passkey", address, true);
      const { userId } = await passkeys.finishSignIn(response);
      if (await passwords.mustChangeOrThrowIfExpired(userId)) throw createPasswordWasResetError();
      const attempt = createAttempt("passkey", address);
      const { response: started, headers: answer } = await withSignInAttempt(attempt, () =>
        auth.api.startSession({
          body: { userId },
          headers: toAuthLibraryHeaders(headers, address, null),
          returnHeaders: true,
        }),
      );
      if (started === null) throw attempt.refusal ?? createWrongPasswordError();
      markSucceeded();
      return finalizeSession(answer.getSetCookie(), address);
    },
  };
}

/** The library's rejections have a status below 500. Other errors are bugs. */
function isRefusal(error: unknown): boolean {
  const status = (error as { statusCode?: unknown } | null)?.statusCode;
  return typeof status === "number" && status < 500;
}

/** Five wrong codes end the sign-in, ten in a row lock it for a while. */
function toTwoFactorCodeError(error: unknown, input: CodeAttempt): AppError {
  const { code } = (error as { body?: { code?: unknown } }).body ?? {};
  if (code === "ACCOUNT_TEMPORARILY_LOCKED") {
    const userMessage = "Too many wrong codes. Try again in 15 min.";
    return new AppError("rate_limited", userMessage, { retryable: true });
  }
  const hasExpired = code === "TOO_MANY_ATTEMPTS_REQUEST_NEW_CODE" || code === "INVALID_TWO_FACTOR_COOKIE";
  return hasExpired ? createExpiredSignInError() : createWrongCodeError(input);
}

const createWrongPasswordError = () => new AppError("unauthenticated", "Wrong username or password.");
const createWrongCodeError = ({ recoveryCode }: CodeAttempt) =>
  new AppError("unauthenticated", recoveryCode === undefined ? wrongCodeText : wrongRecoveryCodeText, {
    field: "code",
  });
const createPasswordWasResetError = () =>
  new AppError(
    "forbidden",
    "Your password was reset. Sign in with the one-time password from your administrator, and choose a new one. Then your passkey works again.",
  );
const createExpiredSignInError = () =>
  new AppError("unauthenticated", "This sign-in has expired. Enter your password again.");
