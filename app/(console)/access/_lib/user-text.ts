import type { UserView } from "#core/platform/access/contract.ts";

/** A user's sign-in methods: `password`, `Okta`, `password, 2 passkeys`. */
export function describeSignInMethods({ password, passkeys, provider }: UserView["ways"]): string {
  const methods = [
    ...(provider === null ? [] : [provider]),
    ...(password ? ["password"] : []),
    ...(passkeys === 0 ? [] : [passkeys === 1 ? "passkey" : `${passkeys} passkeys`]),
  ];
  return methods.length === 0 ? "nothing" : methods.join(", ");
}

/** What is required besides the password, or null. */
export function describeTwoFactor({ twoFactor, ways: { provider } }: UserView): string | null {
  const texts: Record<UserView["twoFactor"], string | null> = {
    code: "authenticator app",
    passkey: "passkey",
    none: null,
    reported: `reported by ${provider}`,
    enforced: `enforced by ${provider}`,
    "not-reported": `not reported by ${provider}`,
    unknown: "unknown",
  };
  return texts[twoFactor];
}

/** An administrator with only a password. */
export function isAdminWithOnlyPassword(user: UserView): boolean {
  return user.role === "administrator" && user.twoFactor === "none";
}

/** Why actions on a user are disabled, or null for allowed ones. The server checks the same. */
export function explainBlockedUserActions(user: UserView) {
  const { provider } = user.ways;
  const atProvider = provider === null ? null : `The account is managed by ${provider}`;
  const disabled = user.disabledAt !== null;
  return {
    roles: provider === null ? null : `Roles come from groups in ${provider}`,
    password: user.ways.password ? null : (atProvider ?? "No password set"),
    secondFactor: user.ways.code || user.ways.passkeys > 0 ? null : "Two-factor authentication isn't set up",
    sessions: user.sessions > 0 ? null : "No active sessions",
    breakGlass:
      provider === null ? null : `Signs in with ${provider}, so can't sign in while the provider is down`,
    disable: disabled ? null : user.keptBecause,
    remove: user.keptBecause,
  };
}
