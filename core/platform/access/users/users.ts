import type { Tx } from "#core/engine/db/index.ts";
import { AppError, createConflictError, createNotFoundError } from "#core/kernel/errors.ts";
import type { Grant } from "#core/kernel/operations/permission.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { findStrongestRole, type UserView } from "../contract.ts";
import type { Passwords } from "../credentials/passwords.ts";
import type { SecondFactor } from "../credentials/second-factor.ts";
import type { SignInPolicyService } from "../policy/policy.ts";
import { type Auth, providerId } from "../sign-in/auth.ts";
import { type AccessStore, type UserRow, userKeys } from "../store.ts";
import { describeAdministratorLockout, isLocalUser, type LocalSignIn } from "./administrators.ts";
import { parseGrants, toGrantsJson } from "./grants.ts";
import { readTwoFactorState } from "./two-factor-state.ts";

/** The sign-in library needs an address per account; `.invalid` can never receive mail. */
const mailDomain = "snapkeep.invalid";

/** A user's fields in the audit log. */
export type AuditedUser = { name: string; grants: Grant[]; breakGlass: boolean; disabled: boolean };
type Changed = { before: AuditedUser; after: AuditedUser | null };

/** Manages accounts: users, their roles, and new ways to sign in for those who lost theirs. */
export function createUsers(deps: {
  auth: Auth;
  store: AccessStore;
  clock: Clock;
  passwords: Passwords;
  secondFactor: SecondFactor;
  policy: Pick<SignInPolicyService, "read">;
  mode: LocalSignIn;
  provider: string | null;
}) {
  const { auth, store, clock, passwords, secondFactor, mode, provider } = deps;
  const getCurrentDate = () => new Date(clock.nowMs());

  async function get(id: string, tx?: Tx): Promise<UserRow> {
    const user = await store.findUser(id, tx);
    if (user === null) throw createNotFoundError("person");
    return user;
  }

  /** Runs a change, unless it would leave no administrator who can sign in without the identity provider. */
  async function changeUnlessLockedOut(
    id: string,
    tx: Tx,
    after: Partial<UserRow> | null,
    work: () => Promise<unknown>,
  ) {
    const currentUsers = await store.listUsers(tx);
    const before = await get(id, tx);
    const usersAfterChange =
      after === null
        ? currentUsers.filter((user) => user.id !== id)
        : currentUsers.map((user) => (user.id === id ? { ...user, ...after } : user));
    const refusalText = describeAdministratorLockout(currentUsers, usersAfterChange, {
      mode,
      provider,
      unproven: await listOneTimePasswordUserIds(tx),
    });
    if (refusalText !== null) throw createConflictError(refusalText);
    await work();
    return {
      before: toAuditedUser(before),
      after: after === null ? null : toAuditedUser({ ...before, ...after }),
    };
  }

  /** Users with an unused one-time password. */
  async function listOneTimePasswordUserIds(tx?: Tx): Promise<Set<string>> {
    const prefix = userKeys.oneTime("");
    return new Set((await store.listSettingsByPrefix(prefix, tx)).map(({ key }) => key.slice(prefix.length)));
  }

  async function requireLocalUser(id: string, tx: Tx, refusalText: string): Promise<UserRow> {
    const user = await get(id, tx);
    if (isLocalUser(user)) return user;
    throw createConflictError(refusalText);
  }
  const describeProvider = () => provider ?? "the identity provider";

  return {
    get,
    readDisplayName: async (id: string) => getUserDisplayName(await get(id)),

    async list(callerId: string | null): Promise<UserView[]> {
      const users = await store.listUsers();
      const counts = await store.countSessionsAndTokens(getCurrentDate());
      const oneTimeUserIds = await listOneTimePasswordUserIds();
      const policy = await deps.policy.read();
      return Array.fromAsync(users, async (user) => ({
        ...toUserView(user, provider),
        twoFactor: await readTwoFactorState(store, user, policy),
        mustChangePassword: oneTimeUserIds.has(user.id),
        sessions: counts.sessions.get(user.id) ?? 0,
        tokens: counts.tokens.get(user.id) ?? 0,
        you: user.id === callerId,
        keptBecause: describeAdministratorLockout(
          users,
          users.filter((other) => other !== user),
          { mode, provider, unproven: oneTimeUserIds },
        ),
      }));
    },

    /**
     * @param password null: create and return a one-time password. @throws AppError `conflict` if the name is taken.
     */
    async create(
      account: {
        name: string;
        grants: readonly Grant[];
        breakGlass: boolean;
        from: string;
        password: string | null;
      },
      tx: Tx,
    ): Promise<{ id: string; password: string | null; record: AuditedUser }> {
      const { name } = account;
      if ((await store.findUserByName(name, tx)) !== null) {
        throw new AppError("conflict", `A user named ${name} already exists.`, { field: "name" });
      }
      const { internalAdapter } = await auth.$context;
      const user = await internalAdapter.createUser(
        { name, email: `${name}@${mailDomain}`, emailVerified: false, username: name, displayUsername: name },
        { method: "email-password" },
      );
      await internalAdapter.linkAccount({
        userId: user.id,
        providerId: "credential",
        accountId: user.id,
      });
      if (account.password !== null) await passwords.set(user.id, account.password, tx);
      await store.setGrants(user.id, toGrantsJson(account.grants), account.from, tx);
      await store.changeUser(user.id, { breakGlass: account.breakGlass }, tx);
      const oneTimePassword = account.password === null ? await passwords.issueOneTime(user.id, tx) : null;
      return { id: user.id, password: oneTimePassword, record: toAuditedUser(await get(user.id, tx)) };
    },

    async setGrants(id: string, grants: readonly Grant[], from: string, tx: Tx): Promise<Changed> {
      await requireLocalUser(
        id,
        tx,
        `Roles come from ${describeProvider()} and are updated at every sign-in. Change the user's groups there.`,
      );
      const grantsJson = toGrantsJson(grants);
      return changeUnlessLockedOut(id, tx, { grantsJson, grantsFrom: from }, () =>
        store.setGrants(id, grantsJson, from, tx),
      );
    },

    /** Ends their sessions, too. */
    disable: (id: string, tx: Tx): Promise<Changed> =>
      changeUnlessLockedOut(id, tx, { disabledAt: getCurrentDate() }, async () => {
        await store.changeUser(id, { disabledAt: getCurrentDate() }, tx);
        await store.endSessions(id, null, tx);
      }),
    enable: (id: string, tx: Tx): Promise<Changed> =>
      changeUnlessLockedOut(id, tx, { disabledAt: null }, () =>
        store.changeUser(id, { disabledAt: null }, tx),
      ),
    remove: (id: string, tx: Tx): Promise<Changed> =>
      changeUnlessLockedOut(id, tx, null, () => store.removeUserAndRevokeTokens(id, getCurrentDate(), tx)),

    async setBreakGlass(id: string, breakGlass: boolean, tx: Tx): Promise<Changed> {
      await requireLocalUser(
        id,
        tx,
        `This user signs in with ${describeProvider()}, so they can't sign in while the provider is down.`,
      );
      return changeUnlessLockedOut(id, tx, { breakGlass }, () => store.changeUser(id, { breakGlass }, tx));
    },

    /** Sets a one-time password and ends the user's sessions. */
    async resetPasswordAndEndSessions(id: string, tx: Tx): Promise<{ name: string; password: string }> {
      const user = await requireLocalUser(
        id,
        tx,
        `This user signs in with ${describeProvider()} and has no password.`,
      );
      const password = await passwords.issueOneTime(id, tx);
      await store.endSessions(id, null, tx);
      return { name: getUserDisplayName(user), password };
    },

    /** Removes the authenticator app and all passkeys, for users who lost them. */
    async resetTwoFactorAndEndSessions(id: string, tx: Tx): Promise<void> {
      await get(id, tx);
      await secondFactor.remove(id, tx);
      await store.removePasskeys(id, null, tx);
      await store.endSessions(id, null, tx);
    },

    async endSessions(id: string, tx: Tx): Promise<number> {
      await get(id, tx);
      return store.endSessions(id, null, tx);
    },
  };
}

export const getUserDisplayName = (user: Pick<UserRow, "username" | "name">): string =>
  user.username ?? user.name;

export function toAuditedUser(user: UserRow): AuditedUser {
  return {
    name: getUserDisplayName(user),
    grants: parseGrants(user.grantsJson),
    breakGlass: user.breakGlass,
    disabled: user.disabledAt !== null,
  };
}

export function toSignInMethods(user: UserRow, provider: string | null): UserView["ways"] {
  const isFromProvider = user.accounts.some((account) => account.providerId === providerId);
  return {
    password: isLocalUser(user),
    code: user.twoFactorEnabled,
    passkeys: user._count.passkeys,
    provider: isFromProvider ? (provider ?? "identity provider") : null,
  };
}

function toUserView(user: UserRow, provider: string | null) {
  const grants = parseGrants(user.grantsJson);
  return {
    id: user.id,
    name: getUserDisplayName(user),
    grants,
    grantsFrom: user.grantsFrom,
    role: findStrongestRole(grants),
    breakGlass: user.breakGlass,
    disabledAt: user.disabledAt?.toISOString() ?? null,
    lastSignInAt: user.lastSignInAt?.toISOString() ?? null,
    createdAt: user.createdAt.toISOString(),
    ways: toSignInMethods(user, provider),
  };
}
