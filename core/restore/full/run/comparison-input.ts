import { readPrimaryIfSecondary } from "#core/engine/consul/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import type { RestoreVerificationInput } from "#core/restore/verdict/index.ts";
import { readTokenThatTookSnapshot } from "../repairs/previous-token.ts";
import type { RestoreRunDeps, RestoreSecrets, RunningRestore } from "./deps.ts";
import { isUnanswered } from "./outcome-text.ts";
import { createSnapshotSide, type FreshSnapshots } from "./sides.ts";

/** What a comparison needs to know about a restore. */
export async function buildComparisonInput(
  deps: RestoreRunDeps,
  { row, secrets }: Pick<RunningRestore, "row" | "secrets">,
  fresh: FreshSnapshots,
): Promise<RestoreVerificationInput & Required<Pick<RestoreVerificationInput, "lastToken">>> {
  const { snapshots, clusters } = deps;
  // The comparison itself reports a missing snapshot. A database error says nothing about the snapshot.
  const archive = await snapshots.openArchive(row.snapshotId).catch(nullIfExpected);
  const snapshot = await snapshots.get(row.snapshotId).catch(nullIfExpected);
  let previousToken: Promise<string | null> | null = null;
  return {
    fresh,
    tokens: getCandidateTokens(secrets),
    lastToken: () => (previousToken ??= readTokenThatTookSnapshot(deps, row)),
    readPrimary: async () =>
      readPrimaryIfSecondary(await clusters.getClient(row.clusterId ?? ""), row.datacenter),
    sent: createSnapshotSide(deps, row.snapshotId),
    before: row.safetySnapshotId === null ? null : createSnapshotSide(deps, row.safetySnapshotId),
    liveIndex: row.liveIndex === null ? null : Number(row.liveIndex),
    sentIndex: archive?.raftIndex ?? null,
    isAnswered: row.consulStatus === 200,
    // For a deleted snapshot, only the archive's size is known.
    stateBytes: snapshot?.stateBytes ?? Number(row.bytesTotal),
    settleMs: isUnanswered(row) ? null : deps.settleMs,
  };
}

/** In the order of use. undefined is the cluster's own token. */
function getCandidateTokens({ tokenAfter, token }: RestoreSecrets): (string | undefined)[] {
  const tokens = [tokenAfter, undefined, token];
  return [...new Set(tokens.filter((candidate, at) => candidate !== undefined || at === 1))];
}
