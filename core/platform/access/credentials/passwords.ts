import type { Tx } from "#core/engine/db/index.ts";
import { AppError, createConflictError, createFieldError } from "#core/kernel/errors.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { Throttle } from "../sign-in/throttle.ts";
import { type AccessStore, userKeys } from "../store.ts";
import { newOneTimePassword, oneTimeLifeMs } from "./one-time-password.ts";
import type { PasswordHasher } from "./password-hash.ts";

export type Passwords = ReturnType<typeof createPasswords>;

/** An entered password, its form field, and the client's address. */
type EnteredPassword = { userId: string; password: string; address: string; field: string };

/** Local passwords and one-time passwords. */
export function createPasswords(deps: {
  hasher: PasswordHasher;
  store: AccessStore;
  clock: Clock;
  throttle: Throttle;
}) {
  const { hasher, store, clock, throttle } = deps;

  const verify = async (userId: string, password: string, tx?: Tx): Promise<boolean> => {
    const hash = await store.readPasswordHash(userId, tx);
    return hash !== null && (await hasher.verify({ hash, password }));
  };

  async function set(userId: string, password: string, tx?: Tx): Promise<void> {
    await store.setPasswordHash(userId, await hasher.hash(password), tx);
  }

  async function assertNotCurrent(userId: string, password: string, tx?: Tx): Promise<void> {
    if (!(await verify(userId, password, tx))) return;
    throw createFieldError("newPassword", "This is your current password. Choose a new one.");
  }

  return {
    verify,
    set,

    /** Replaces a hash of an earlier version. @param password the user's password, which was just verified. */
    async upgradeHash(userId: string, password: string): Promise<void> {
      const hash = await store.readPasswordHash(userId);
      if (hash === null || hasher.isCurrent(hash)) return;
      await store.replacePasswordHash(userId, hash, await hasher.hash(password));
    },

    /**
     * Confirms the password before a signed-in user changes their account, so that an unlocked screen isn't enough.
     * @throws AppError `invalid_input` if it is wrong, `conflict` if the user has no local password.
     */
    async assertCurrent({ userId, password, address, field }: EnteredPassword, tx: Tx): Promise<void> {
      if ((await store.readPasswordHash(userId, tx)) === null) {
        throw createConflictError("This account signs in through the identity provider and has no password.");
      }
      const markSucceeded = throttle.countAttemptOrThrow(`password ${userId}`, address, true);
      if (!(await verify(userId, password, tx)))
        throw createFieldError(field, "The current password is wrong.");
      markSucceeded();
    },

    /** @throws AppError `invalid_input` if the password didn't change. */
    async change(userId: string, password: string, tx: Tx): Promise<void> {
      await assertNotCurrent(userId, password, tx);
      await set(userId, password, tx);
      await store.removeSetting(userKeys.oneTime(userId), tx);
    },

    /** Sets a password that must be changed at the first sign-in. @returns the password, to be shown once. */
    async issueOneTime(userId: string, tx?: Tx): Promise<string> {
      const password = newOneTimePassword();
      await set(userId, password, tx);
      await store.writeSetting(userKeys.oneTime(userId), String(clock.nowMs()), tx);
      return password;
    },

    /** Whether the user has a one-time password, even an expired one. */
    hasOneTime: async (userId: string): Promise<boolean> =>
      (await store.readSetting(userKeys.oneTime(userId))) !== null,

    /** @throws AppError `forbidden` if the one-time password has expired. */
    async mustChangeOrThrowIfExpired(userId: string): Promise<boolean> {
      const givenMs = await store.readSetting(userKeys.oneTime(userId));
      if (givenMs === null) return false;
      if (Number(givenMs) + oneTimeLifeMs > clock.nowMs()) return true;
      throw new AppError(
        "forbidden",
        "This one-time password has expired. It was valid for 7 days. Ask an administrator for a new one.",
      );
    },

    /**
     * Replaces the one-time password by the user's own.
     * @returns false if the one-time password was used in the meantime.
     */
    async replaceOneTime(userId: string, password: string, tx: Tx): Promise<boolean> {
      if ((await store.removeSetting(userKeys.oneTime(userId), tx)).count === 0) return false;
      await assertNotCurrent(userId, password, tx);
      await set(userId, password, tx);
      return true;
    },
  };
}
