import { joinSteps, toNextSteps } from "#core/restore/verdict/index.ts";
import type { PreflightName, RestoreDetail } from "./contract.ts";
import type { CopyRole } from "./copy/role.ts";
import { copiedTokensStep, copiedVaultStep, copyRollbackStep, copyStep } from "./copy/steps.ts";
import { buildDeletedTokenSteps } from "./preflight/deleted-tokens-line.ts";
import { type CheckResult, isWithoutAcls } from "./preflight/line.ts";
import { otherTrustDomain } from "./preflight/origin-line.ts";
import { decidePeeringAndCaSteps } from "./preflight/outside-lines.ts";
import type { WorkloadImpact } from "./preflight/workloads.ts";
import { buildWorkloadSteps } from "./preflight/workloads-line.ts";

type Ended = Pick<
  RestoreDetail,
  "state" | "verdict" | "openRepairs" | "origin" | "returnOf" | "isRolledBack" | "hasMetOtherServers"
> & { copyRole?: CopyRole; hasVault?: boolean | null };

/**
 * The next steps after data was or may have been replaced. Empty if nothing was sent, or if the datacenter
 * was last seen with its previous data.
 * @param lines the checks of its preflight, also those whose warnings the caller didn't have to accept.
 */
export function buildRestoreNextSteps(
  ended: Ended,
  lines: readonly CheckResult[],
  workloads?: WorkloadImpact,
): RestoreDetail["nextSteps"] {
  const { state, verdict, openRepairs, origin, returnOf, isRolledBack, hasMetOtherServers, copyRole } = ended;
  if (state !== "succeeded" && state !== "unknown") return [];
  if (verdict === "safety" || isRolledBack) return [];
  // The commands of the steps could reach the other servers, too.
  if (hasMetOtherServers || openRepairs?.hasOtherServers) return [];
  const warnings = lines.filter(({ result }) => result === "warning");
  const has = (...names: PreflightName[]): boolean => warnings.some(({ name }) => names.includes(name));
  const isTokenGone = state === "succeeded" ? openRepairs?.isTokenRejected === true : has("token");
  const replacing = toNextSteps({ snapkeepToken: isTokenGone && !has("primary") });
  // The checks of a rollback are those of the restore that it undoes, so they don't tell what it has restored.
  const hasVault = returnOf === null ? has("vault") : (ended.hasVault ?? null);
  const needed = {
    ...decidePeeringAndCaSteps(warnings),
    // The rollback has removed the copied peerings.
    ...(copyRole === "rollback" && { copiedPeering: false }),
    leader: has("primary"),
    replicatedToken: has("token") && has("primary"),
    agentTokens: has("token", "administrators", "same_cluster", "origin") && !isWithoutAcls(lines),
    vault: hasVault === true,
    maybeVault: hasVault === null && has("vault"),
    watchers: true,
    mesh: warnings.some(({ reason }) => reason === otherTrustDomain),
    sessions: has("sessions"),
    cachedIntentions: workloads?.hasIntentionsBack === true,
  };
  if (copyRole === "copy")
    return [
      copyStep(origin),
      ...replacing,
      ...(needed.agentTokens ? [copiedTokensStep] : []),
      ...(needed.vault || needed.maybeVault ? [copiedVaultStep] : []),
      ...toNextSteps({ ...needed, agentTokens: false, vault: false, maybeVault: false }),
    ];
  const steps = toNextSteps(needed);
  if (copyRole === "rollback") return [...replacing, ...steps, copyRollbackStep];
  const joining = returnOf === null ? joinSteps(lines, { isOriginUnknown: origin?.kind === "unknown" }) : [];
  // Tokens follow the leader's restart, with which a secondary datacenter replicates their deletion again. Workloads come
  // last, because they need agents and Vault to start.
  return [
    ...replacing,
    ...joining,
    ...steps,
    ...buildDeletedTokenSteps(warnings),
    ...buildWorkloadSteps(workloads),
  ];
}
