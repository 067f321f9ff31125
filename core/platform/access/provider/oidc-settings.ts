import { findFolderNameFault } from "#core/kernel/consul/key-folders.ts";
import type { Env } from "#core/kernel/env.ts";
import { AppError } from "#core/kernel/errors.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import {
  isRoleOnlyForAllClusters,
  limitedAuditorText,
  type Role,
  roles,
  rolesWithoutFolder,
} from "../contract.ts";

/** The role for a group of the identity provider. */
export type GroupRole = {
  group: string;
  role: Role;
  /** A cluster's name or ID as configured; null: all clusters. */
  cluster: string | null;
  datacenter: string | null;
  folder?: string;
};

export type OidcSettings = {
  issuer: string;
  clientId: string;
  /** null: a public client, which PKCE alone protects. */
  clientSecret: string | null;
  name: string;
  scopes: string[];
  groupsClaim: string;
  groupRoles: GroupRole[];
  defaultRole: Role | null;
  /** E-mail domains in lower case; empty: any. */
  allowedDomains: string[];
  /** Whether to accept addresses that the provider doesn't mark as verified or unverified. */
  trustEmail: boolean;
  /** The values of `acr` that mean two-factor authentication at this provider. */
  twoFactorAcr: string[];
};

const defaultProviderName = "single sign-on";

/**
 * The identity provider from the environment, or null.
 * @throws AppError `invalid_input` with the name of the invalid variable.
 */
export function readOidcSettings(env: Env): OidcSettings | null {
  if (env.SNAPKEEP_OIDC_ISSUER === undefined) return null;
  const clientId = env.SNAPKEEP_OIDC_CLIENT_ID;
  if (clientId === undefined)
    throw createSettingError("SNAPKEEP_OIDC_CLIENT_ID", "is required when SNAPKEEP_OIDC_ISSUER is set");
  const defaultRole = env.SNAPKEEP_OIDC_DEFAULT_ROLE;
  return {
    issuer: validateIssuer(env.SNAPKEEP_OIDC_ISSUER),
    clientId,
    clientSecret: env.SNAPKEEP_OIDC_CLIENT_SECRET ?? null,
    name: env.SNAPKEEP_OIDC_NAME ?? defaultProviderName,
    scopes: (env.SNAPKEEP_OIDC_SCOPES ?? "openid profile email").split(/[\s,]+/).filter(Boolean),
    groupsClaim: env.SNAPKEEP_OIDC_GROUPS_CLAIM ?? "groups",
    groupRoles: splitCommaList(env.SNAPKEEP_OIDC_ROLES).map(parseGroupRole),
    defaultRole:
      defaultRole === undefined
        ? null
        : parseRole(defaultRole, rolesWithoutFolder, "SNAPKEEP_OIDC_DEFAULT_ROLE"),
    allowedDomains: splitCommaList(env.SNAPKEEP_OIDC_ALLOWED_DOMAINS).map((domain) =>
      domain.replace(/^@/, "").toLowerCase(),
    ),
    trustEmail: env.SNAPKEEP_OIDC_TRUST_EMAIL,
    twoFactorAcr: (env.SNAPKEEP_OIDC_TWO_FACTOR_ACR ?? "").split(/[\s,]+/).filter(Boolean),
  };
}

/** Codes and keys are sent to the issuer, so plain HTTP is only allowed on the Snapkeep host itself. */
function validateIssuer(text: string): string {
  const url = URL.parse(text);
  const isLoopback = url !== null && ["localhost", "127.0.0.1", "[::1]"].includes(url.hostname);
  if (url === null || !(url.protocol === "https:" || (url.protocol === "http:" && isLoopback)))
    throw createSettingError("SNAPKEEP_OIDC_ISSUER", "must be an https address");
  if (url.search !== "" || url.hash !== "")
    throw createSettingError("SNAPKEEP_OIDC_ISSUER", "must be the issuer URL without a query string");
  return text;
}

/**
 * `group=role`, `group=role@cluster`, `group=role@cluster/datacenter` or `group=folder@cluster/datacenter/path/`. The
 * group's name can contain `=`.
 */
function parseGroupRole(text: string): GroupRole {
  const at = text.lastIndexOf("=");
  const group = text.slice(0, Math.max(0, at)).trim();
  const [role = "", scope] = splitOnce(text.slice(at + 1).trim(), "@");
  if (group === "" || scope === "")
    throw createSettingError("SNAPKEEP_OIDC_ROLES", `must have the form group=role: ${text}`);
  if (scope !== undefined && isRoleOnlyForAllClusters(role))
    throw createSettingError("SNAPKEEP_OIDC_ROLES", `has ${text}. ${limitedAuditorText}`);
  const [cluster = null, datacenter = null] = scope === undefined ? [] : splitOnce(scope, "/");
  if (role !== "folder")
    return { group, role: parseRole(role, roles, "SNAPKEEP_OIDC_ROLES"), cluster, datacenter };
  const [folderDatacenter, folder] = splitOnce(datacenter ?? "", "/");
  const fault =
    folderDatacenter === "" || folder === undefined
      ? "Use group=folder@cluster/datacenter/path/"
      : findFolderNameFault(folder);
  if (fault !== null) throw createSettingError("SNAPKEEP_OIDC_ROLES", `has ${text}. ${fault}`);
  return { group, role, cluster, datacenter: folderDatacenter, folder };
}

function splitOnce(text: string, mark: string): [string, string | undefined] {
  const at = text.indexOf(mark);
  return at < 0 ? [text.trim(), undefined] : [text.slice(0, at).trim(), text.slice(at + 1).trim()];
}

function parseRole(text: string, allowedRoles: readonly Role[], variable: string): Role {
  const matchedRole = allowedRoles.find((role) => role === text.trim());
  if (matchedRole !== undefined) return matchedRole;
  throw createSettingError(variable, `has an unknown role "${text}". Use ${allowedRoles.join(", ")}`);
}

function splitCommaList(text: string | undefined): string[] {
  return (text ?? "")
    .split(",")
    .map((part) => part.trim())
    .filter(Boolean);
}

function createSettingError(variable: string, problem: string): AppError {
  return new AppError("invalid_input", ensureFullStop(`${variable} ${problem}`));
}
