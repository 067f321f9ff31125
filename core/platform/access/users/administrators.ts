import type { UserRow } from "../store.ts";
import { isGlobalAdministrator, parseGrants } from "./grants.ts";

export type LocalSignIn = "all" | "break-glass";
type LockoutCandidate = Pick<UserRow, "id" | "grantsJson" | "breakGlass" | "disabledAt" | "accounts">;

export const isLocalUser = (user: Pick<UserRow, "accounts">): boolean =>
  user.accounts.some((account) => account.providerId === "credential");

/**
 * The administrators who can sign in without the identity provider. If only break-glass accounts are allowed and none
 * exists, all local administrators count, so that the setting can't lock everyone out.
 */
export function listFallbackAdministrators<User extends LockoutCandidate>(
  users: readonly User[],
  mode: LocalSignIn,
): User[] {
  const localAdministrators = users.filter(
    (user) =>
      user.disabledAt === null && isLocalUser(user) && isGlobalAdministrator(parseGrants(user.grantsJson)),
  );
  const breakGlass = localAdministrators.filter((user) => user.breakGlass);
  return mode === "all" || breakGlass.length === 0 ? localAdministrators : breakGlass;
}

/**
 * @param unproven users with an unused one-time password. It may never have arrived, and it expires after a week, so
 * they only count if there is no other administrator.
 * @returns why the change from `before` to `after` is rejected, or null.
 */
export function describeAdministratorLockout(
  before: readonly LockoutCandidate[],
  after: readonly LockoutCandidate[],
  { mode, provider, unproven }: { mode: LocalSignIn; provider: string | null; unproven: ReadonlySet<string> },
): string | null {
  const isProven = ({ id }: LockoutCandidate) => !unproven.has(id);
  const isLastRemoved = (isCounted: (candidate: LockoutCandidate) => boolean) =>
    listFallbackAdministrators(before, mode).some(isCounted) &&
    !listFallbackAdministrators(after, mode).some(isCounted);
  if (!isLastRemoved(isProven) && !isLastRemoved(() => true)) return null;
  return provider === null
    ? "This is the last administrator for all clusters. Add another one first."
    : `This is the last administrator who can sign in without ${provider}. Add another one first.`;
}
