import { explainFixedToken } from "#core/platform/clusters/names.ts";
import type { TokenPlan } from "../contract.ts";
import type { PreflightCheckResult } from "../preflight/check-result.ts";
import { explainSaveTokenRefusal } from "../repairs/previous-token.ts";
import type { RestoreSecrets } from "../run/deps.ts";

type Request = {
  cluster: Parameters<typeof explainFixedToken>[0] & { id: string };
  /** The checks of its preflight. */
  checks: readonly PreflightCheckResult[];
  /** They are only in memory, so undefined after a restart. */
  secrets: RestoreSecrets | undefined;
};

/** What a copy that waits for approval will do about the target's token. null: that token keeps working. */
export function decideTokenPlan({ cluster, checks, secrets }: Request): TokenPlan | null {
  const tokenCheck = checks.find(({ name, reason }) => name === "token" && reason === "gone");
  if (tokenCheck === undefined) return null;
  if (explainFixedToken(cluster) !== null) return "none";
  if (secrets === undefined) return tokenCheck.hasPreviousToken ? "dropped" : "none";
  const maySave = (request: RestoreSecrets["repairRequest"]): boolean =>
    request !== undefined && explainSaveTokenRefusal(request.caller, { clusterId: cluster.id }) === null;
  if (secrets.tokenAfter !== undefined && maySave(secrets.saveTokenRequest)) return "entered";
  return tokenCheck.hasPreviousToken && maySave(secrets.repairRequest) ? "source" : "none";
}
