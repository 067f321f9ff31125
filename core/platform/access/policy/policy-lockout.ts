import type { Tx } from "#core/engine/db/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import type { UserCaller } from "#core/kernel/operations/operation.ts";
import type { Grant } from "#core/kernel/operations/permission.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import type { SignInPolicy } from "../contract.ts";
import type { AccessStore, UserRow } from "../store.ts";
import { isLocalUser } from "../users/administrators.ts";
import { parseGrants } from "../users/grants.ts";
import { readTwoFactorState } from "../users/two-factor-state.ts";
import { getUserDisplayName } from "../users/users.ts";
import { needsTwoFactor } from "./policy.ts";

// Local users can always enroll. If the provider never reports two-factor authentication, its users can do nothing.

type PolicyChange = {
  store: AccessStore;
  tx: Tx;
  provider: string;
  before: SignInPolicy;
  after: SignInPolicy;
};

const needsProviderTwoFactorReport = (policy: SignInPolicy, grants: readonly Grant[]): boolean =>
  !policy.providerEnforcesTwoFactor && needsTwoFactor(policy, grants);

/** Whether the change makes a user who can work now depend on the provider's report. */
export function isProviderReportNewlyNeeded(
  user: Pick<UserRow, "accounts" | "disabledAt" | "grantsJson">,
  before: SignInPolicy,
  after: SignInPolicy,
): boolean {
  const grants = parseGrants(user.grantsJson);
  if (isLocalUser(user) || user.disabledAt !== null || grants.length === 0) return false;
  return needsProviderTwoFactorReport(after, grants) && !needsProviderTwoFactorReport(before, grants);
}

/** @throws AppError `conflict` */
export async function assertCallerNotLockedOut(
  { store, tx, provider, after }: PolicyChange,
  caller: UserCaller,
): Promise<void> {
  if (!needsProviderTwoFactorReport(after, caller.grants)) return;
  const session = await store.findSession(caller.sessionId, tx);
  const user = await store.findUser(caller.userId, tx);
  if (session?.twoFactor === true || user === null || isLocalUser(user)) return;
  throw createConflictError(
    `${provider} didn't report two-factor authentication for your sign-in, so this would lock you out. Sign in with two-factor authentication first. If you already did, state in the policy that the provider enforces it.`,
  );
}

/** Names the users who can work now but perhaps can't afterwards. null if there are none. */
export async function readLockoutWarning({
  store,
  tx,
  provider,
  before,
  after,
}: PolicyChange): Promise<string | null> {
  const names: string[] = [];
  for (const user of await store.listUsers(tx)) {
    if (!isProviderReportNewlyNeeded(user, before, after)) continue;
    if ((await readTwoFactorState(store, user, after, tx)) !== "reported")
      names.push(getUserDisplayName(user));
  }
  if (names.length === 0) return null;
  return `This policy can lock out ${formatShortList(names, 20)}. ${provider} may not have reported two-factor authentication for their last sign-in. If the provider enforces it, state that in the policy.`;
}
