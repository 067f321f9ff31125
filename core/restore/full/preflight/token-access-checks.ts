import { z } from "zod";
import { firstVersionWithoutTokenRules } from "#core/engine/archive/loadable/index.ts";
import {
  type ConsulClient,
  describeFirstTokenHelp,
  hasConsulErrorText,
  parseConsulResponse,
  type ReportedPrimary,
  readAclPermissions,
} from "#core/engine/consul/index.ts";
import { shortenAccessorId } from "#core/kernel/consul/consul-token.ts";
import { isOlder, parseConsulVersion } from "#core/kernel/consul/consul-version.ts";
import { isAppError, nullIfExpected, toAppError } from "#core/kernel/errors.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import {
  aclsDisabledReason,
  createPassedCheck,
  createPreflightBlocker,
  createPreflightWarning,
  type PreflightCheckResult,
} from "./check-result.ts";
import type { SnapshotFacts } from "./snapshot-facts.ts";

/** The token according to the target. `accessorId` null: ACLs are disabled or Consul can't tell. */
export type TokenInUse = {
  acl: boolean;
  accessorId: string | null;
  /** To be looked for in the snapshot, and then forgotten. */
  secretId: string | null;
  /** Only this datacenter knows it, whatever the primary replicates. */
  isLocal: boolean;
  mayRestore: boolean | null;
  problem: string | null;
};

const selfSchema = z.object({
  AccessorID: z.string(),
  SecretID: z.string().nullish(),
  Local: z.boolean().nullish(),
});

export async function readTokenInUse(
  client: ConsulClient,
  datacenter: string,
  token: string | undefined,
): Promise<TokenInUse> {
  const noToken = { accessorId: null, secretId: null, isLocal: false };
  try {
    const path = `/v1/acl/token/self?dc=${encodeURIComponent(datacenter)}`;
    const self = parseConsulResponse(selfSchema, await client.getJson(path, { token }), path);
    const rights = await readAclPermissions(client, { datacenter, token }, [
      { Resource: "acl", Access: "write" },
    ]).catch(nullIfExpected);
    const mayRestore = rights?.[0] ?? null;
    return {
      acl: true,
      accessorId: self.AccessorID,
      secretId: self.SecretID ?? null,
      isLocal: self.Local === true,
      mayRestore,
      problem: null,
    };
  } catch (error) {
    const { userMessage: problem } = toAppError(error);
    if (hasConsulErrorText("aclsDisabled", problem))
      return { acl: false, ...noToken, mayRestore: true, problem: null };
    const isDenied = isAppError(error, "consul_denied");
    return { acl: true, ...noToken, mayRestore: isDenied ? false : null, problem };
  }
}

/** The facts about the snapshot that these checks need, and the version that will load its tokens. */
type Tokens = Pick<SnapshotFacts, "tokens" | "administrators"> & {
  targetVersion: string | null;
  /** Whether the cluster or the user has given a token. Without one, Consul uses its anonymous token. */
  hasToken: boolean;
  /** The token that took the snapshot works again after the restore, and Snapkeep can use it. */
  hasPreviousToken: boolean;
  /** The datacenter that owns the ACLs of the target, if that is a secondary. */
  primary: ReportedPrimary;
};

/**
 * Whether the token can restore, whether it will still exist afterwards, and whether the snapshot has any management
 * token.
 * @param snapshotAccessorId the accessor of the token with the same secret in the snapshot; null: there is none.
 */
export function checkRestoreToken(
  token: TokenInUse,
  snapshotAccessorId: string | null,
  facts: Tokens,
): PreflightCheckResult[] {
  if (!token.acl) {
    const detail = facts.tokens > 0 ? "the ACL tokens in the snapshot won't be used" : "";
    return [
      {
        ...createPassedCheck("token", "ACLs are disabled in the target", detail),
        reason: aclsDisabledReason,
      },
    ];
  }
  if (token.mayRestore === false && !facts.hasToken)
    return [
      createPreflightBlocker("token", "ACL token required", {
        detail: "ACLs are enabled in the target, but no token is set.",
        todo: `Set a management token for the cluster, or enter one for this restore. ${describeFirstTokenHelp(facts.primary)}`,
      }),
    ];
  if (token.mayRestore === false)
    return [
      createPreflightBlocker("token", "The token can't restore snapshots", {
        detail: token.problem ?? 'Consul requires acl = "write" (a management token) for a restore.',
        todo: "Set a management token for the cluster, or enter one for this restore.",
      }),
    ];
  return [checkTokenSurvives(token, snapshotAccessorId, facts), checkManagementTokens(facts)];
}

function checkTokenSurvives(
  { accessorId, mayRestore, problem, isLocal }: TokenInUse,
  snapshotAccessorId: string | null,
  { hasPreviousToken, ...facts }: Tokens,
): PreflightCheckResult {
  const primary = facts.primary?.isReplicating ? facts.primary : null;
  if (accessorId === null || mayRestore === null)
    return createPreflightWarning("token", "Token permissions unknown", {
      reason: "unknown",
      detail: problem ?? "Consul didn't report the token's permissions.",
      todo: "Make sure that the token is a management token.",
      accept: "The token is a management token, and is in the snapshot",
    });
  if (snapshotAccessorId === accessorId)
    return createPassedCheck(
      "token",
      "The current token is in the snapshot",
      `Accessor ${shortenAccessorId(accessorId)}, a management token`,
    );
  // Users and Consul identify a token by its secret.
  if (snapshotAccessorId !== null)
    return createPassedCheck(
      "token",
      "The current token keeps working",
      `The snapshot contains its SecretID with a different AccessorID: ${shortenAccessorId(snapshotAccessorId)} instead of ${shortenAccessorId(accessorId)}`,
    );
  if (primary?.acls === "policies" && !isLocal)
    return createPassedCheck(
      "token",
      "The current token keeps working",
      `${primary.datacenter} validates the token`,
    );
  if (primary?.acls === "tokens" && !isLocal)
    return createPreflightWarning("token", "The current token stops working for a few minutes", {
      reason: "replicated",
      detail: `Accessor ${shortenAccessorId(accessorId)} isn't in the snapshot. Consul rejects it until it is replicated from ${primary.datacenter} again.`,
      todo: "To compare right after the restore, enter a token that is in the snapshot.",
      accept: "The token may be rejected for a few minutes after the restore",
    });
  const line = createPreflightWarning("token", "The current token stops working after the restore", {
    reason: "gone",
    detail: `Accessor ${shortenAccessorId(accessorId)} isn't in the snapshot. After the restore, Consul rejects it with "ACL not found".`,
    todo: hasPreviousToken
      ? "Snapkeep verifies the result with the token that took the snapshot. Further snapshots need a token from the snapshot, too."
      : "Have a token ready that is in the snapshot.",
    accept: "I can still sign in to Consul with a token that is in this snapshot",
  });
  return { ...line, hasPreviousToken };
}

function checkManagementTokens({
  administrators,
  tokens,
  targetVersion,
  primary,
}: Tokens): PreflightCheckResult {
  const target = parseConsulVersion(targetVersion);
  const countsType = target === null || isOlder(target, firstVersionWithoutTokenRules);
  const usableTokens = administrators.filter(({ isByType }) => countsType || !isByType);
  if (usableTokens.length > 0)
    return createPassedCheck(
      "administrators",
      "The snapshot contains a management token",
      `${usableTokens.length} of ${formatCountWithNoun(tokens, "token")} ${usableTokens.length === 1 ? "is a management token" : "are management tokens"}`,
    );
  if (primary && primary.acls !== "none")
    return createPassedCheck("administrators", `Management tokens come from ${primary.datacenter}`);
  const legacyTokensText =
    administrators.length === 0
      ? ""
      : ` Tokens from before Consul 1.4 lost their management permissions in 1.15.`;
  const otherwise =
    primary === undefined
      ? "Consul didn't report whether this is a secondary datacenter, which gets its tokens from the primary."
      : "Otherwise you have to bootstrap ACLs again.";
  return createPreflightWarning("administrators", "No management token after the restore", {
    reason: "none",
    detail:
      tokens === 0
        ? "The snapshot contains no ACL tokens."
        : `None of the ${formatCountWithNoun(tokens, "token")} in the snapshot is a management token.${legacyTokensText}`,
    todo: `Servers with acl.tokens.initial_management recreate that token. ${otherwise}`,
    accept: "I know how to get a management token after the restore",
  });
}
