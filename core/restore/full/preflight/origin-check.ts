import { readClusterId } from "#core/engine/consul/index.ts";
import type { Origin } from "#core/inspect/origin/contract.ts";
import { createOriginWarning, type OriginContext } from "#core/inspect/origin/index.ts";
import { isCopyOrigin } from "#core/inspect/origin/names.ts";
import { isAppError, toAppError } from "#core/kernel/errors.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { DatacenterAccess } from "#core/restore/new-servers/index.ts";
import { describeCopyWarning } from "../copy/warnings.ts";
import { createPassedCheck, createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";
import type { SnapshotFacts } from "./snapshot-facts.ts";

/** The reason of `same_cluster` if the restore replaces the CA of the service mesh by that of another cluster. */
export const otherTrustDomain = "other trust domain";

const consequence = "The restore replaces the target's nodes, services, ACLs and certificates.";
const todo = "Continue only if you want to move the data to this datacenter.";

/** null: the preflight didn't get that far, or is from a version that didn't record it. */
export const findOriginInChecks = (lines: readonly PreflightCheckResult[]): Origin | null =>
  lines.find(({ origin }) => origin !== undefined)?.origin ?? null;

/** Whether the snapshot is from another datacenter or cluster, intentionally or not. */
export async function checkSnapshotOrigin(
  target: DatacenterAccess & { facts: SnapshotFacts },
  route: OriginContext,
): Promise<PreflightCheckResult> {
  const { client, datacenter, token, facts } = target;
  const { clusterId } = facts.inspection;
  const answer = await readClusterId(client, datacenter, token).catch(toAppError);
  const liveId = isAppError(answer) ? null : answer;
  const hasOtherCa = liveId !== null && clusterId !== null && liveId !== clusterId;
  const line =
    findForeignOriginWarning(route, hasOtherCa) ??
    (isAppError(answer) && clusterId !== null
      ? createUncheckedClusterIdWarning(answer.userMessage)
      : createPassedCheck(
          "same_cluster",
          "The snapshot is from this datacenter",
          liveId === null ? "" : `Cluster ID ${liveId}`,
        ));
  return { ...line, origin: route.origin };
}

/** null if the snapshot is from the target, and has its CA. */
function findForeignOriginWarning(route: OriginContext, hasOtherCa: boolean): PreflightCheckResult | null {
  const texts = createOriginWarning(route);
  const targetName = route.formatLabel(route.target);
  if (texts !== null)
    return {
      ...createPreflightWarning(hasOtherCa ? "same_cluster" : texts.name, texts.title, {
        reason: hasOtherCa ? otherTrustDomain : "other",
        detail: `${texts.detail} ${consequence}`,
        todo: route.origin.kind === "unknown" ? "Check that you have chosen the right file." : todo,
        accept: `I want to replace ${targetName} with data from ${texts.sourceName}`,
      }),
      ...(isCopyOrigin(route.origin) && describeCopyWarning(texts.sourceName, targetName, route.origin)),
    };
  if (!hasOtherCa) return null;
  return createPreflightWarning("same_cluster", "The snapshot has another cluster ID than the target", {
    reason: otherTrustDomain,
    detail: `The ID changes if a datacenter is rebuilt, or gets the data of another cluster. ${consequence}`,
    todo: "If neither has happened, check the snapshot and the cluster's address.",
    accept: `${targetName} gets the snapshot's cluster ID and certificates`,
  });
}

const createUncheckedClusterIdWarning = (problem: string): PreflightCheckResult =>
  createPreflightWarning("origin", "Could not check the target's cluster ID", {
    reason: "unread",
    detail: `${ensureFullStop(problem)} If the target has another ID than the snapshot, the restore replaces the CA of its service mesh.`,
    todo: "Run the checks again.",
    accept: "The restore may replace the CA of the service mesh",
  });
