import { createFingerprinter } from "#core/engine/archive/thread/index.ts";
import type { ReportedPrimary } from "#core/engine/consul/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import type { TokenCheck } from "../contract.ts";
import { checkAclAccess } from "./compatibility-checks.ts";
import type { PreflightDeps, PreflightTarget } from "./deps.ts";
import { readReportedVersion } from "./servers-version.ts";
import {
  findAccessorBySecretFingerprint,
  hasValidToken,
  readSnapshotFacts,
  type SnapshotFacts,
} from "./snapshot-facts.ts";
import { resolveSnapshotVersion } from "./snapshot-version.ts";

/** Checks the token that sends the restore, and whether a token still works afterwards. */
export function createTokenChecks(deps: PreflightDeps) {
  const { snapshots, contents, clusters, clock } = deps;
  const computeFingerprint = createFingerprinter(deps.fingerprintKey);

  async function checkTokenInUse(
    target: PreflightTarget,
    token: string | undefined,
    facts: SnapshotFacts & { primary: ReportedPrimary },
  ) {
    const { datacenter, clusterId, snapshotId } = target;
    const client = await clusters.getClient(clusterId);
    const index = await contents.loadIndex(await snapshots.findStoredArchive(snapshotId));
    const snapshotVersion = resolveSnapshotVersion(
      facts.inspection,
      (await snapshots.get(snapshotId)).consulVersion,
    );
    const hasToken = token !== undefined || (await clusters.get(clusterId)).hasToken;
    const accessorId = (await snapshots.openArchive(snapshotId).catch(nullIfExpected))?.tokenAccessorId;
    const hasPreviousToken = accessorId != null && (await hasValidToken(index, accessorId, clock.nowMs()));
    const { version: targetVersion } = await readReportedVersion({ client, datacenter, token });
    return checkAclAccess(
      { client, datacenter, token, index, facts, snapshotVersion, targetVersion },
      { hasToken, hasPreviousToken, primary: facts.primary, computeFingerprint },
    );
  }

  return {
    checkTokenInUse,

    /**
     * Whether a token is in the snapshot and is a management token. The token is compared by its fingerprint and not
     * stored.
     */
    async checkTokenInSnapshot(snapshotId: string, token: string): Promise<TokenCheck> {
      const index = await contents.loadIndex(await snapshots.findStoredArchive(snapshotId));
      const accessorId = await findAccessorBySecretFingerprint(index, computeFingerprint(Buffer.from(token)));
      if (accessorId === null) {
        const text = "This token isn't in the snapshot and won't work after the restore.";
        return { inSnapshot: false, accessorId: null, isManagement: false, text };
      }
      const { administrators } = await readSnapshotFacts(index, clock.nowMs());
      const isManagement = administrators.some((administrator) => administrator.accessorId === accessorId);
      const text = isManagement
        ? "The snapshot contains this token, and it is a management token."
        : "The snapshot contains this token, but it isn't a management token.";
      return { inSnapshot: true, accessorId, isManagement, text };
    },
  };
}
