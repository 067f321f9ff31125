import type { Tx } from "#core/engine/db/index.ts";
import type { SignInPolicy, TwoFactorState } from "../contract.ts";
import { needsTwoFactor } from "../policy/policy.ts";
import { type AccessStore, type UserRow, userKeys } from "../store.ts";
import { isLocalUser } from "./administrators.ts";
import { parseGrants } from "./grants.ts";

/** What a user needs besides a password. A passkey only counts if the policy doesn't let the password in alone. */
export async function readTwoFactorState(
  store: AccessStore,
  user: UserRow,
  policy: SignInPolicy,
  tx?: Tx,
): Promise<TwoFactorState> {
  if (isLocalUser(user)) {
    if (user.twoFactorEnabled) return "code";
    return user._count.passkeys > 0 && needsTwoFactor(policy, parseGrants(user.grantsJson))
      ? "passkey"
      : "none";
  }
  const setting = await store.readSetting(userKeys.reportedTwoFactor(user.id), tx);
  // For a user without the setting, only the latest session says so.
  const wasReported =
    setting === null
      ? (await store.listSessions(user.id, new Date(0), tx))[0]?.twoFactor
      : setting === "true";
  if (wasReported === true) return "reported";
  if (policy.providerEnforcesTwoFactor) return "enforced";
  return setting === null ? "unknown" : "not-reported";
}
