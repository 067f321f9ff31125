import type { ArchiveOutline } from "#core/engine/archive/changes/index.ts";
import { isIssuedToken } from "#core/engine/archive/identity/index.ts";
import { formatAclTokenLabel } from "#core/engine/archive/names.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import type { ExplainedStep } from "#core/restore/verdict/contract.ts";
import { createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";
import { isEmptyDatacenter } from "./empty-target.ts";
import { type AdministratorToken, isTokenExpired, toTextOrEmpty } from "./snapshot-facts.ts";

const getTokenRecords = ({ records }: ArchiveOutline) => records.filter(({ kind }) => kind === "acl-token");

/**
 * Warns of the tokens that only the snapshot has, because someone may have revoked them. Issued tokens are left out:
 * every workload that has stopped leaves one behind.
 * @param administrators the snapshot's management tokens
 */
export function checkDeletedTokens(
  question: {
    snapshot: ArchiveOutline;
    live: ArchiveOutline;
    administrators: readonly Pick<AdministratorToken, "accessorId">[];
    nowMs: number;
  },
  namedMax = 5,
): PreflightCheckResult[] {
  const { snapshot, live, administrators, nowMs } = question;
  const liveTokenIds = new Set(getTokenRecords(live).map(({ identity }) => identity));
  // With ACLs, a datacenter has at least the anonymous token.
  if (liveTokenIds.size === 0 || isEmptyDatacenter(live)) return [];
  const managementIds = new Set(administrators.map(({ accessorId }) => accessorId));
  const tokens = getTokenRecords(snapshot)
    .filter((token) => !liveTokenIds.has(token.identity))
    .filter((token) => !isIssuedToken(token) && !isTokenExpired(token.fields, nowMs))
    .map(({ fields }) => ({
      label: formatAclTokenLabel(toTextOrEmpty(fields.AccessorID), toTextOrEmpty(fields.Description)),
      isManagement: managementIds.has(toTextOrEmpty(fields.AccessorID)),
    }));
  if (tokens.length === 0) return [];
  const managementTokens = tokens.filter(({ isManagement }) => isManagement);
  const names = [
    ...managementTokens.map(({ label }) => `management token ${label}`),
    ...tokens.filter(({ isManagement }) => !isManagement).map(({ label }) => label),
  ];
  const managementText =
    managementTokens.length > namedMax
      ? ` ${formatCountWithNoun(managementTokens.length, "token")} can manage ACLs.`
      : "";
  // If only the anonymous token is shared, the snapshot is from another cluster, so nobody has deleted these tokens.
  const hasSameTokens =
    getTokenRecords(snapshot).filter(({ identity }) => liveTokenIds.has(identity)).length > 1;
  const title = hasSameTokens
    ? `${formatCountWithNoun(tokens.length, "deleted ACL token becomes", "deleted ACL tokens become")} valid again`
    : `${formatCountWithNoun(tokens.length, "ACL token", "ACL tokens")} from the snapshot will be valid in the target`;
  return [
    createPreflightWarning("deleted_tokens", title, {
      reason: "deleted",
      extent: tokens.length,
      detail: `Restored with the snapshot: ${formatShortList(names, namedMax)}.${managementText}`,
      todo: "If a token was revoked on purpose, delete it again right after the restore.",
      accept: "I will delete revoked tokens again after the restore",
    }),
  ];
}

/** The step that this warning asks for, with the same names. */
export const buildDeletedTokenSteps = (lines: readonly PreflightCheckResult[]): ExplainedStep[] =>
  lines
    .filter(({ name }) => name === "deleted_tokens")
    .map(({ detail }) => ({
      title: "If a token was revoked on purpose, delete it again",
      text: detail,
      command: "consul acl token delete -id <start of its AccessorID>",
      manual: "/manual/after-a-restore#after-a-full-restore",
    }));
