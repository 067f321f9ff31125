import type { Grant } from "#core/kernel/operations/permission.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import type { GroupRole, OidcSettings } from "./oidc-settings.ts";

/** The identity provider's verified claims about a user. */
export type Claims = Record<string, unknown>;

const getNestedClaim = (claims: Claims, claim: string): unknown =>
  claims[claim] ?? claim.split(".").reduce<unknown>(getOwnProperty, claims);

/** The groups in this claim, which can be nested: `realm_access.roles`. */
export function extractGroups(claims: Claims, claim: string): string[] {
  const claimValue = getNestedClaim(claims, claim);
  if (typeof claimValue === "string") return [claimValue];
  return Array.isArray(claimValue)
    ? claimValue.filter((group): group is string => typeof group === "string")
    : [];
}

/** For the administrator who has to find out why no group matches. */
export function describeReceivedGroups(claims: Claims, claim: string): string {
  if (getNestedClaim(claims, claim) === undefined) return `The claim ${claim} was missing.`;
  const groups = extractGroups(claims, claim).map((group) => `"${toShortPrintableLine(group, 100)}"`);
  return `The claim ${claim} had ${formatShortList(groups, 10) || "no groups"}.`;
}

/**
 * Whether the provider left out the groups because there are too many. Microsoft Entra does so for more than 200, and
 * gives a URL to request them instead.
 */
export function didProviderOmitGroups(claims: Claims, claim: string): boolean {
  return getOwnProperty(claims._claim_names, claim) !== undefined || claims.hasgroups === true;
}

function getOwnProperty(value: unknown, name: string): unknown {
  if (typeof value !== "object" || value === null || !Object.hasOwn(value, name)) return undefined;
  return (value as Claims)[name];
}

/**
 * Whether the user has a verified email address in one of the allowed domains.
 * @param trustEmail accept addresses without information about verification, as Microsoft Entra sends them. An address
 * that the provider marks as unverified is never accepted.
 */
export function isAllowedDomain(
  claims: Claims,
  { allowedDomains: domains, trustEmail }: Pick<OidcSettings, "allowedDomains" | "trustEmail">,
): boolean {
  if (domains.length === 0) return true;
  const verifiedClaim = claims.email_verified;
  const verified =
    verifiedClaim === true || verifiedClaim === "true" || (verifiedClaim === undefined && trustEmail);
  // Exactly one @: mail programs disagree about the domain of `a@one@other`.
  const [, domain] = typeof claims.email === "string" ? (/^[^@\s]+@([^@\s]+)$/.exec(claims.email) ?? []) : [];
  return verified && domain !== undefined && domains.includes(domain.toLowerCase());
}

/** The checks that an ID token can't decide alone, because more claims could change their result. */
export function findUndecidedChecks(
  idToken: Claims,
  settings: OidcSettings,
): { domain?: boolean; groups?: boolean } {
  const { allowedDomains, groupRoles, groupsClaim } = settings;
  const bestCaseClaims = { email: `user@${allowedDomains[0]}`, email_verified: true, ...idToken };
  const worstCaseClaims = { email: "", email_verified: false, ...idToken };
  return {
    domain: isAllowedDomain(bestCaseClaims, settings) !== isAllowedDomain(worstCaseClaims, settings),
    groups: groupRoles.length > 0 && getNestedClaim(idToken, groupsClaim) === undefined,
  };
}

/**
 * A name for screens and the audit log. It always contains an @, which local user names can't, so that provider users
 * are never mistaken for local ones.
 */
export function deriveProviderUserName(claims: Claims, issuer: string): string {
  const toTrimmedText = (value: unknown) => (typeof value === "string" ? value.trim() : "");
  const verified = claims.email_verified === true || claims.email_verified === "true";
  const name =
    [
      verified ? toTrimmedText(claims.email) : "",
      toTrimmedText(claims.preferred_username),
      toTrimmedText(claims.sub),
    ].find(Boolean) ?? "";
  const safeName = name.replace(/[^\p{L}\p{N}@._+-]/gu, "_").slice(0, 100);
  return safeName.includes("@") ? safeName : `${safeName}@${new URL(issuer).hostname}`;
}

/** `groups`: those that give a role. `from`: the same for people. */
export type GroupGrants = { grants: Grant[]; groups: string[]; from: string };

/**
 * The roles of the groups. Unknown clusters are ignored.
 * @returns null if neither a group nor the default role applies.
 */
export async function resolveGroupGrants(
  groups: readonly string[],
  settings: Pick<OidcSettings, "groupRoles" | "defaultRole">,
  findCluster: (nameOrId: string) => Promise<string | null>,
): Promise<GroupGrants | null> {
  const granted: { group: string; grant: Grant }[] = [];
  for (const entry of settings.groupRoles.filter(({ group }) => groups.includes(group))) {
    const grant = await toGrant(entry, findCluster);
    if (grant !== null) granted.push({ group: entry.group, grant });
  }
  if (granted.length > 0) {
    const names = [...new Set(granted.map(({ group }) => group))];
    const from = `${names.length === 1 ? "group" : "groups"} ${names.join(", ")}`;
    return {
      grants: deduplicateGrants(granted.map(({ grant }) => grant)),
      groups: names,
      from: from.slice(0, 300),
    };
  }
  if (settings.defaultRole === null) return null;
  return {
    grants: [{ role: settings.defaultRole, clusterId: null, datacenter: null }],
    groups: [],
    from: "default role",
  };
}

async function toGrant(
  entry: GroupRole,
  findCluster: (nameOrId: string) => Promise<string | null>,
): Promise<Grant | null> {
  const { role, cluster, datacenter, folder } = entry;
  if (cluster === null) return { role, clusterId: null, datacenter: null };
  const clusterId = await findCluster(cluster);
  return clusterId === null ? null : { role, clusterId, datacenter, ...(folder !== undefined && { folder }) };
}

function deduplicateGrants(grants: Grant[]): Grant[] {
  return [...new Map(grants.map((grant) => [JSON.stringify(grant), grant])).values()];
}
