import { operation } from "#core/engine/db/index.ts";
import { conflict } from "#core/kernel/errors.ts";
import { everywhere } from "#core/kernel/permission.ts";
import { isLocal } from "./administrators.ts";
import { signInPolicy } from "./contract.ts";
import { needsTwoFactor } from "./policy.ts";
import type { AccessService } from "./service.ts";

const target = () => ({ kind: "policy", id: null, label: "sign-in policy", scopes: [everywhere] });

export function createPolicyOperations({ access }: { access: AccessService }) {
  const { policy, own, offer } = access;
  return {
    "people.signInPolicy": operation({
      output: signInPolicy,
      permission: "access.manage",
      audit: "none",
      auditAction: "sign_in_policy.get",
      target,
      run: () => policy.read(),
    }),
    "people.setSignInPolicy": operation({
      input: signInPolicy,
      output: signInPolicy,
      permission: "access.manage",
      signIn: "recent",
      audit: "change",
      auditAction: "sign_in_policy.set",
      auditFields: ["twoFactor", "recentMinutes", "idleMinutes"],
      target,
      run: async ({ caller, tx, changed }, input) => {
        // Local users can always enroll. If the provider never reports two-factor authentication, its users can't.
        if (caller.kind === "person" && needsTwoFactor(input, caller.grants)) {
          const session = await own.store.findSession(caller.sessionId, tx);
          const user = await own.store.findUser(caller.userId, tx);
          if (session?.twoFactor !== true && user !== null && !isLocal(user))
            throw conflict(
              `${offer.provider} didn't report two-factor authentication for your sign-in, so this would lock you out. Sign in with it first. If you did, set SNAPKEEP_OIDC_TWO_FACTOR_ACR.`,
            );
        }
        changed(await policy.save(input, tx), input);
        return input;
      },
    }),
  };
}
