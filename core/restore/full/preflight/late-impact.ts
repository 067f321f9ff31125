// A preflight can be half an hour old, and a rollback has none. Only the safety snapshot shows what a restore has replaced.
import { type ArchiveOutline, loadIndexOutline } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { PreflightCheckResult } from "./check-result.ts";
import { checkDeletedTokens } from "./deleted-tokens-check.ts";
import { findValidManagementTokens } from "./snapshot-facts.ts";
import { findWorkloadImpact, type WorkloadImpact } from "./workloads.ts";

/** `deletedTokens` has the warning about tokens that are valid again, or is empty. */
export type LateImpact = { workloads: WorkloadImpact; deletedTokens: PreflightCheckResult[] };

/** The user has to go through these tokens, so the list is longer than in the preflight. */
const namedMax = 50;

export async function findWorkloadAndTokenImpact(
  safety: ArchiveOutline,
  index: ContentsIndex,
  nowMs: number,
): Promise<LateImpact> {
  const sides = { live: safety, snapshot: await loadIndexOutline(index) };
  // Finding the management tokens reads all ACL records, and they only matter if a token was deleted.
  const hasDeletedTokens = checkDeletedTokens({ ...sides, administrators: [], nowMs }).length > 0;
  const administrators = hasDeletedTokens ? await findValidManagementTokens(index, nowMs) : [];
  return {
    workloads: findWorkloadImpact(sides, nowMs),
    deletedTokens: checkDeletedTokens({ ...sides, administrators, nowMs }, namedMax),
  };
}

/** The checks of a preflight, with these instead of its own warning about deleted tokens. */
export const replaceDeletedTokenChecks = (
  lines: readonly PreflightCheckResult[],
  deletedTokens: readonly PreflightCheckResult[],
): PreflightCheckResult[] => [...lines.filter(({ name }) => name !== "deleted_tokens"), ...deletedTokens];
