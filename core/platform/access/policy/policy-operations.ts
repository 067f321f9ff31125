import { defineOperation } from "#core/engine/db/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import type { AccessService } from "../service.ts";
import { assertCallerNotLockedOut, readLockoutWarning } from "./policy-lockout.ts";
import { savedSignInPolicy, setSignInPolicyInput, signInPolicy } from "./policy-schemas.ts";

const getPolicyAuditTarget = () => ({
  kind: "policy",
  id: null,
  label: "sign-in policy",
  scopes: [everywhere],
});

export function createPolicyOperations({ access }: { access: AccessService }) {
  const { policy, own, offer } = access;
  return {
    "people.signInPolicy": defineOperation({
      output: signInPolicy,
      permission: "access.manage",
      audit: "none",
      auditAction: "sign_in_policy.get",
      target: getPolicyAuditTarget,
      run: () => policy.read(),
    }),
    "people.setSignInPolicy": defineOperation({
      input: setSignInPolicyInput,
      output: savedSignInPolicy,
      permission: "access.manage",
      signIn: "recent",
      audit: "change",
      auditAction: "sign_in_policy.set",
      auditFields: ["twoFactor", "providerEnforcesTwoFactor", "recentMinutes", "idleMinutes"],
      target: getPolicyAuditTarget,
      run: async ({ caller, tx, changed }, { force, ...after }) => {
        // A command's shell may lack the provider's settings.
        const provider = offer.provider ?? "The identity provider";
        const change = { store: own.store, tx, provider, before: await policy.read(tx), after };
        if (caller.kind === "person") await assertCallerNotLockedOut(change, caller);
        const warning = await readLockoutWarning(change);
        if (warning !== null && !force) throw new AppError("conflict", warning, { field: "force" });
        changed(await policy.saveAndUpdateSessionExpiry(after, tx), after);
        return { ...after, warning };
      },
    }),
  };
}
