import { loadIndexOutline } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { needsEnterprise } from "#core/engine/archive/loadable/index.ts";
import type { Fingerprinter } from "#core/engine/archive/redaction/index.ts";
import { isVaultActive, type ReportedPrimary, readServerBuild } from "#core/engine/consul/index.ts";
import type { OriginContext } from "#core/inspect/origin/index.ts";
import type { DatacenterAccess } from "#core/restore/new-servers/index.ts";
import { checkSnapshotSessions } from "./archive-state-checks.ts";
import { checkMissingAuthMethods } from "./auth-methods-check.ts";
import type { PreflightCheckResult } from "./check-result.ts";
import { checkCaProvider, checkRestoredPeerings } from "./external-system-checks.ts";
import { checkRecordsLoadable, getLoadFaults } from "./load-check.ts";
import { checkReplacedNodes } from "./new-servers-checks.ts";
import { checkSnapshotOrigin } from "./origin-check.ts";
import { findAccessorBySecretFingerprint, hasSnapshotToken, type SnapshotFacts } from "./snapshot-facts.ts";
import { checkRestoreToken, readTokenInUse, type TokenInUse } from "./token-access-checks.ts";
import { checkVaultStorage, type VaultSearch } from "./vault.ts";
import {
  checkConsulEdition,
  checkConsulVersion,
  hasEnterpriseRecords,
  type VersionQuestion,
} from "./version-checks.ts";

/** A snapshot and the datacenter that it should replace. A null version is unknown. */
type SnapshotAndTarget = DatacenterAccess & {
  index: ContentsIndex;
  facts: SnapshotFacts;
} & Pick<VersionQuestion, "snapshotVersion" | "targetVersion">;

/** Whether the contents of a snapshot fit the target: versions, Vault, sessions, cluster, nodes, peers and CA. */
export async function checkSnapshotContents(
  question: SnapshotAndTarget,
  { route, vaults, hasLeader }: { route: OriginContext; vaults: readonly VaultSearch[]; hasLeader: boolean },
): Promise<PreflightCheckResult[]> {
  const { client, datacenter, token, index, facts } = question;
  const versionQuestion = { ...question, serverBuild: await readServerBuildIfNeeded(question) };
  const lines = [
    checkConsulEdition(versionQuestion),
    // Without a leader, that is the blocker, and nothing can be said about the version.
    ...(hasLeader || question.targetVersion !== null ? [await checkConsulVersion(versionQuestion)] : []),
    checkRecordsLoadable(getLoadFaults(index), question.targetVersion, versionQuestion.serverBuild),
  ];
  for (const vault of vaults) {
    const isLocked =
      hasLeader && vault.path !== null ? await isVaultActive(client, datacenter, vault.path, token) : null;
    lines.push(...checkVaultStorage(vault, (await index.kv.readTotals("")).keys, isLocked));
  }
  lines.push(checkSnapshotSessions(facts));
  if (!hasLeader) return lines;
  const sameCluster = await checkSnapshotOrigin(question, route);
  const isInPlace = sameCluster.result === "pass";
  // Most snapshots have no peering, and an outline reads their whole catalog.
  if (facts.inspection.counts.peerings > 0)
    lines.push(...checkRestoredPeerings(await loadIndexOutline(index), isInPlace));
  return [
    ...lines,
    sameCluster,
    ...(await checkReplacedNodes(question, route)),
    ...(await checkCaProvider(index, isInPlace)),
  ];
}

/** The checks `records` and `version` right before sending. No user reviews them, so `version` only appears as a blocker. */
export async function checkLoadableBeforeSending(
  question: SnapshotAndTarget,
): Promise<PreflightCheckResult[]> {
  const serverBuild = await readServerBuildIfNeeded(question);
  const records = checkRecordsLoadable(getLoadFaults(question.index), question.targetVersion, serverBuild);
  const version = await checkConsulVersion({ ...question, serverBuild });
  return version.result === "block" ? [version, records] : [records];
}

/** The list of members can be long, so it is only read if the edition matters. */
async function readServerBuildIfNeeded(question: SnapshotAndTarget): Promise<string | null> {
  const isNeeded =
    hasEnterpriseRecords(question.facts) || getLoadFaults(question.index).some(needsEnterprise);
  return isNeeded ? readServerBuild(question) : null;
}

/**
 * Whether the token can restore, and which tokens and auth methods still work afterwards.
 * @param access.computeFingerprint has created the fingerprints in the index.
 */
export async function checkAclAccess(
  question: SnapshotAndTarget,
  access: {
    hasToken: boolean;
    hasPreviousToken?: boolean;
    primary: ReportedPrimary;
    computeFingerprint: Fingerprinter;
  },
): Promise<PreflightCheckResult[]> {
  const inUse = await readTokenInUse(question.client, question.datacenter, question.token);
  const lines = checkRestoreToken(
    inUse,
    await findAccessorInSnapshot(question.index, inUse, access.computeFingerprint),
    {
      ...question.facts,
      hasToken: access.hasToken,
      hasPreviousToken: access.hasPreviousToken ?? false,
      targetVersion: question.targetVersion,
      primary: access.primary,
    },
  );
  if (!inUse.acl || inUse.mayRestore === false) return lines;
  return [...lines, ...(await checkMissingAuthMethods(question))];
}

/** The accessor of the token in the snapshot, or null if the snapshot doesn't contain it. */
async function findAccessorInSnapshot(
  index: ContentsIndex,
  { accessorId, secretId }: TokenInUse,
  computeFingerprint: Fingerprinter,
) {
  if (secretId !== null)
    return findAccessorBySecretFingerprint(index, computeFingerprint(Buffer.from(secretId)));
  return accessorId !== null && (await hasSnapshotToken(index, accessorId)) ? accessorId : null;
}
