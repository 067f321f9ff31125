import { createFingerprinter } from "#core/engine/archive/thread/index.ts";
import type { Primary } from "#core/engine/consul/index.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import type { TokenCheck } from "../contract.ts";
import { authMethodLines } from "./auth-methods-line.ts";
import type { PreflightDeps, PreflightTarget } from "./deps.ts";
import { findTokenBySecret, hasToken, readSnapshotFacts, type SnapshotFacts } from "./snapshot-facts.ts";
import { versionOf } from "./snapshot-version.ts";
import { readTokenInUse, type TokenInUse, tokenLines } from "./token-lines.ts";

/** Checks the token that sends the restore, and whether a token still works afterwards. */
export function createTokenChecks(deps: PreflightDeps) {
  const { snapshots, contents, clusters, clock } = deps;
  const fingerprintOf = (secret: string) => createFingerprinter(deps.fingerprintKey)(Buffer.from(secret));

  async function tokenFacts(
    target: PreflightTarget,
    token: string | undefined,
    facts: SnapshotFacts & Pick<DatacenterHealth, "consulVersion"> & { primary: Primary | null },
  ) {
    const { datacenter, clusterId, snapshotId } = target;
    const client = await clusters.client(clusterId);
    const inUse = await readTokenInUse(client, datacenter, token);
    const targetVersion = facts.consulVersion;
    const primary = facts.primary?.isReplicating === true ? facts.primary : null;
    const lines = tokenLines(inUse, await accessorInSnapshot(inUse, snapshotId), {
      ...facts,
      hasToken: token !== undefined || (await clusters.get(clusterId)).hasToken,
      targetVersion,
      primary,
    });
    if (!inUse.acl || inUse.mayRestore === false) return lines;
    const index = await contents.indexOf(await snapshots.stored(snapshotId));
    const snapshotVersion = versionOf(await snapshots.get(snapshotId), facts);
    const question = { client, datacenter, token, index, snapshotVersion, targetVersion };
    return [...lines, ...(await authMethodLines(question))];
  }

  /** The accessor of the token in the snapshot, or null if the snapshot doesn't contain it. */
  async function accessorInSnapshot({ accessorId, secretId }: TokenInUse, snapshotId: string) {
    const index = await contents.indexOf(await snapshots.stored(snapshotId));
    if (secretId !== null) return findTokenBySecret(index, fingerprintOf(secretId));
    return accessorId !== null && (await hasToken(index, accessorId)) ? accessorId : null;
  }

  return {
    tokenFacts,

    /**
     * Whether a token is in the snapshot and is a management token. The token is compared by its fingerprint and not
     * stored.
     */
    async checkToken(snapshotId: string, token: string): Promise<TokenCheck> {
      const index = await contents.indexOf(await snapshots.stored(snapshotId));
      const accessorId = await findTokenBySecret(index, fingerprintOf(token));
      if (accessorId === null) {
        const text = "This token isn't in the snapshot and won't work after the restore.";
        return { inSnapshot: false, accessorId: null, isManagement: false, text };
      }
      const { administrators } = await readSnapshotFacts(index, clock.nowMs());
      const isManagement = administrators.some((each) => each.accessorId === accessorId);
      const text = isManagement
        ? "The snapshot contains this token, and it is a management token."
        : "The snapshot contains this token, but it isn't a management token.";
      return { inSnapshot: true, accessorId, isManagement, text };
    },
  };
}
