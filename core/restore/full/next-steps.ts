import { buildAgentJoinSteps, toNextSteps } from "#core/restore/verdict/index.ts";
import type { PreflightCheckName, RestoreDetail } from "./contract.ts";
import type { CopyRole } from "./copy/role.ts";
import { buildCopyNextStep, copiedTokensStep, copiedVaultStep, copyRollbackStep } from "./copy/steps.ts";
import { isWithoutAcls, type PreflightCheckResult } from "./preflight/check-result.ts";
import { buildDeletedTokenSteps } from "./preflight/deleted-tokens-check.ts";
import { decidePeeringAndCaSteps } from "./preflight/external-system-checks.ts";
import { otherTrustDomain } from "./preflight/origin-check.ts";
import type { WorkloadImpact } from "./preflight/workloads.ts";
import { buildWorkloadSteps } from "./preflight/workloads-check.ts";

type EndedRestore = Pick<
  RestoreDetail,
  "state" | "verdict" | "openRepairs" | "origin" | "returnOf" | "isRolledBack" | "hasMetOtherServers"
> & { copyRole?: CopyRole; hasVault?: boolean | null };

/**
 * The next steps after data was or may have been replaced. Empty if nothing was sent, or if the datacenter
 * was last seen with its previous data.
 * @param lines the checks of its preflight, also those whose warnings the caller didn't have to accept.
 */
export function buildRestoreNextSteps(
  restore: EndedRestore,
  lines: readonly PreflightCheckResult[],
  workloads?: WorkloadImpact,
): RestoreDetail["nextSteps"] {
  const { state, verdict, openRepairs, origin, returnOf, isRolledBack, hasMetOtherServers, copyRole } =
    restore;
  if (state !== "succeeded" && state !== "unknown") return [];
  if (verdict === "safety" || isRolledBack) return [];
  // The commands of the steps could reach the other servers, too.
  if (hasMetOtherServers || openRepairs?.hasOtherServers) return [];
  const warnings = lines.filter(({ result }) => result === "warning");
  const hasWarning = (...names: PreflightCheckName[]): boolean =>
    warnings.some(({ name }) => names.includes(name));
  const isTokenGone = state === "succeeded" ? openRepairs?.isTokenRejected === true : hasWarning("token");
  const tokenSteps = toNextSteps({ snapkeepToken: isTokenGone && !hasWarning("primary") });
  // The checks of a rollback are those of the restore that it undoes, so they don't tell what it has restored.
  const hasVault = returnOf === null ? hasWarning("vault") : (restore.hasVault ?? null);
  const neededSteps = {
    ...decidePeeringAndCaSteps(warnings),
    // The rollback has removed the copied peerings.
    ...(copyRole === "rollback" && { copiedPeering: false }),
    leader: hasWarning("primary"),
    replicatedToken: hasWarning("token") && hasWarning("primary"),
    agentTokens: hasWarning("token", "administrators", "same_cluster", "origin") && !isWithoutAcls(lines),
    vault: hasVault === true,
    maybeVault: hasVault === null && hasWarning("vault"),
    watchers: true,
    mesh: warnings.some(({ reason }) => reason === otherTrustDomain),
    sessions: hasWarning("sessions"),
    cachedIntentions: workloads?.hasIntentionsBack === true,
  };
  if (copyRole === "copy")
    return [
      buildCopyNextStep(origin),
      ...tokenSteps,
      ...(neededSteps.agentTokens ? [copiedTokensStep] : []),
      ...(neededSteps.vault || neededSteps.maybeVault ? [copiedVaultStep] : []),
      ...toNextSteps({ ...neededSteps, agentTokens: false, vault: false, maybeVault: false }),
    ];
  const steps = toNextSteps(neededSteps);
  if (copyRole === "rollback") return [...tokenSteps, ...steps, copyRollbackStep];
  const agentJoinSteps =
    returnOf === null ? buildAgentJoinSteps(lines, { isOriginUnknown: origin?.kind === "unknown" }) : [];
  // Tokens follow the leader's restart, with which a secondary datacenter replicates their deletion again. Workloads come
  // last, because they need agents and Vault to start.
  return [
    ...tokenSteps,
    ...agentJoinSteps,
    ...steps,
    ...buildDeletedTokenSteps(warnings),
    ...buildWorkloadSteps(workloads),
  ];
}
