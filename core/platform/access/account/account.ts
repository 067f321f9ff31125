import { createNotFoundError } from "#core/kernel/errors.ts";
import type { UserCaller } from "#core/kernel/operations/operation.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { OwnAccountView, SessionView } from "../contract.ts";
import type { Passkeys } from "../credentials/passkeys.ts";
import type { SecondFactor } from "../credentials/second-factor.ts";
import type { AccessStore } from "../store.ts";
import { toSignInMethods } from "../users/users.ts";

/** The page of a user's own account. */
export function createAccount(deps: {
  store: AccessStore;
  clock: Clock;
  secondFactor: SecondFactor;
  passkeys: Passkeys;
  provider: string | null;
  findClusterName: (id: string) => Promise<string | null>;
}) {
  const { store, clock } = deps;
  return {
    async get(caller: UserCaller): Promise<OwnAccountView> {
      const user = await store.findUser(caller.userId);
      if (user === null) throw createNotFoundError("person");
      const folders: OwnAccountView["folders"] = [];
      for (const { clusterId, datacenter, folder } of caller.grants) {
        if (clusterId === null || datacenter === null || folder === undefined) continue;
        const clusterName = await deps.findClusterName(clusterId);
        if (clusterName !== null) folders.push({ clusterId, clusterName, datacenter, folder });
      }
      return {
        id: user.id,
        name: caller.name,
        role: caller.role,
        grants: [...caller.grants],
        folders,
        grantsFrom: user.grantsFrom,
        breakGlass: user.breakGlass,
        signedInWith: caller.signedInWith,
        ways: toSignInMethods(user, deps.provider),
        recoveryCodesLeft: await deps.secondFactor.countRecoveryCodes(user.id),
        passkeySupport: deps.passkeys.support,
      };
    },

    async listSessions(caller: UserCaller): Promise<SessionView[]> {
      const rows = await store.listSessions(caller.userId, new Date(clock.nowMs()));
      return rows.map((row) => ({
        id: row.id,
        startedAt: row.createdAt.toISOString(),
        lastSeenAt: row.updatedAt.toISOString(),
        expiresAt: row.expiresAt.toISOString(),
        address: row.ipAddress,
        userAgent: row.userAgent,
        signedInWith: row.signedInWith,
        current: row.id === caller.sessionId,
      }));
    },
  };
}
