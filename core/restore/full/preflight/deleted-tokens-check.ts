import { type ArchiveOutline, readIndexRecords } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { isIssuedToken } from "#core/engine/archive/identity/index.ts";
import { formatAclTokenLabel } from "#core/engine/archive/names.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import type { ExplainedStep } from "#core/restore/verdict/contract.ts";
import { createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";
import { isEmptyDatacenter } from "./empty-target.ts";
import {
  type AdministratorToken,
  findValidManagementTokens,
  isTokenExpired,
  toTextOrEmpty,
} from "./snapshot-facts.ts";

type TokenRecord = ArchiveOutline["records"][number];
type Administrators = readonly Pick<AdministratorToken, "accessorId">[];

const getTokenRecords = ({ records }: ArchiveOutline) => records.filter(({ kind }) => kind === "acl-token");
const getAccessorId = ({ fields }: TokenRecord): string => toTextOrEmpty(fields.AccessorID);

export const listTokenIds = (outline: ArchiveOutline): string[] =>
  getTokenRecords(outline).map(getAccessorId);

export async function readTokenIds(index: ContentsIndex): Promise<Set<string>> {
  return new Set(await Array.fromAsync(readIndexRecords(index, "acl-token"), getAccessorId));
}

/** Issued tokens are left out: every workload that has stopped leaves one behind. */
const mayBeRevoked = (token: TokenRecord, nowMs: number): boolean =>
  !isIssuedToken(token) && !isTokenExpired(token.fields, nowMs);

const describeRevived = ({ length }: TokenRecord[]): string =>
  `${formatCountWithNoun(length, "deleted ACL token becomes", "deleted ACL tokens become")} valid again`;

export const listCountedTokenIds = (lines: readonly PreflightCheckResult[]): string[] =>
  lines.flatMap(({ tokenIds = [] }) => tokenIds);

/**
 * Warns of the tokens that only the snapshot has, because someone may have revoked them.
 * @param administrators the snapshot's management tokens
 */
export function checkDeletedTokens(
  question: { snapshot: ArchiveOutline; live: ArchiveOutline; administrators: Administrators; nowMs: number },
  namedMax = 5,
): PreflightCheckResult[] {
  const { snapshot, live, administrators, nowMs } = question;
  const liveTokenIds = new Set(getTokenRecords(live).map(({ identity }) => identity));
  // With ACLs, a datacenter has at least the anonymous token.
  if (liveTokenIds.size === 0 || isEmptyDatacenter(live)) return [];
  const tokens = getTokenRecords(snapshot).filter(
    (token) => !liveTokenIds.has(token.identity) && mayBeRevoked(token, nowMs),
  );
  if (tokens.length === 0) return [];
  // If only the anonymous token is shared, the snapshot is from another cluster, so nobody has deleted these tokens.
  const hasSameTokens =
    getTokenRecords(snapshot).filter(({ identity }) => liveTokenIds.has(identity)).length > 1;
  const title = hasSameTokens
    ? describeRevived(tokens)
    : `${formatCountWithNoun(tokens.length, "ACL token", "ACL tokens")} from the snapshot will be valid in the target`;
  return [createDeletedTokensWarning(title, { tokens, administrators, namedMax })];
}

/**
 * The same warning for a rollback, and right before any restore is sent.
 * @param explainedIds the tokens that still exist, that an accepted warning has counted, or that the undone restore removed
 */
export async function checkRevokedTokens(
  index: ContentsIndex,
  explainedIds: ReadonlySet<string>,
  nowMs: number,
): Promise<PreflightCheckResult[]> {
  const tokens: TokenRecord[] = [];
  for await (const token of readIndexRecords(index, "acl-token")) {
    const id = getAccessorId(token);
    // A legacy token has no AccessorID to look for.
    if (id !== "" && !explainedIds.has(id) && mayBeRevoked(token, nowMs)) tokens.push(token);
  }
  if (tokens.length === 0) return [];
  const administrators = await findValidManagementTokens(index, nowMs);
  return [createDeletedTokensWarning(describeRevived(tokens), { tokens, administrators, namedMax: 5 })];
}

function createDeletedTokensWarning(
  title: string,
  {
    tokens,
    administrators,
    namedMax,
  }: { tokens: TokenRecord[]; administrators: Administrators; namedMax: number },
): PreflightCheckResult {
  const managementIds = new Set(administrators.map(({ accessorId }) => accessorId));
  const isManagement = (token: TokenRecord): boolean => managementIds.has(getAccessorId(token));
  const formatLabel = (token: TokenRecord): string =>
    formatAclTokenLabel(getAccessorId(token), toTextOrEmpty(token.fields.Description));
  const managementTokens = tokens.filter(isManagement);
  const names = [
    ...managementTokens.map((token) => `management token ${formatLabel(token)}`),
    ...tokens.filter((token) => !isManagement(token)).map(formatLabel),
  ];
  const managementText =
    managementTokens.length > namedMax
      ? ` ${formatCountWithNoun(managementTokens.length, "token")} can manage ACLs.`
      : "";
  const warning = createPreflightWarning("deleted_tokens", title, {
    reason: "deleted",
    extent: tokens.length,
    detail: `Restored with the snapshot: ${formatShortList(names, namedMax)}.${managementText}`,
    todo: "If a token was revoked on purpose, delete it again right after the restore.",
    accept: "I will delete revoked tokens again after the restore",
  });
  return { ...warning, tokenIds: tokens.map(getAccessorId) };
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
