// Lists and limits, without zod: the browser imports these.

/** Strongest last. */
export const rolesWithoutFolder = [
  "backup",
  "viewer",
  "operator",
  "restorer",
  "auditor",
  "administrator",
] as const;
/** Unknown roles have no permissions. */
export const roles = ["folder", ...rolesWithoutFolder] as const;
export type Role = (typeof roles)[number];

export const passwordCharsMin = 12;
export const passwordCharsMax = 128;

/** Who needs two-factor authentication. `secrets`: users with a role that can download archives or see values. */
/**
 * `reported`: by the identity provider, at the last sign-in. `enforced`: the provider doesn't report it, but the policy
 * states that it enforces it.
 */
export const twoFactorStates = [
  "passkey",
  "code",
  "none",
  "reported",
  "enforced",
  "not-reported",
  "unknown",
] as const;
export type TwoFactorState = (typeof twoFactorStates)[number];

export const twoFactorScopes = ["off", "secrets", "everyone"] as const;
export type TwoFactorScope = (typeof twoFactorScopes)[number];

/** The range of both times in the sign-in policy. A session ends after twelve hours anyway. */
export const policyMinutesMin = 5;
export const policyMinutesMax = 720;

/** The sign-in policy that the setup offers. */
export const recommendedPolicy = {
  twoFactor: "secrets",
  providerEnforcesTwoFactor: false,
  recentMinutes: 15,
  idleMinutes: 60,
} as const;

/** Marks the requests that an open page makes to stay up to date. They don't keep a session from being idle. */
export const backgroundHeader = "x-snapkeep-background";

/** The link that fills in the setup token. Browsers send the part after # to no server, so no log can contain it. */
export const buildSetupLink = (baseUrl: string, token: string): string =>
  `${baseUrl}/setup#${new URLSearchParams({ token })}`;

/** Follows "Two-factor authentication is required." Many providers don't report it even if the user has used it. */
export const describeUnreportedTwoFactor = (provider: string): string =>
  `${provider} didn't report it for this session. Sign in there with two-factor authentication. If you already did, ask an administrator to record in the sign-in policy that ${provider} enforces it.`;

/** The audit log can't be divided by cluster, so an auditor of one cluster would only be a viewer. */
export const isRoleOnlyForAllClusters = (role: string): boolean => role === "auditor";
export const limitedAuditorText =
  "An auditor can only read the audit log with a role for all clusters. Give the role for all clusters, or choose viewer";

/** The page of a team's members. */
export const foldersPath = "/folders";
