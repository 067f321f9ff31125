// A snapshot has the credentials for its cluster's peers and its external CA. A restore reverts these credentials, but not
// the state of those systems.

import { type ArchiveOutline, readIndexRecords } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import { createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";
import { toTextOrEmpty } from "./snapshot-facts.ts";

/** The reason of a warning if the cluster of the snapshot may still be running beside the target. */
const otherClusterReason = "other cluster";
/** In Consul's `PeeringState`, these are DELETING and TERMINATED. */
const endedStates: readonly unknown[] = [5, 6];

/** The names of the peerings by their ID. A peering that was created again has a new one. */
function getPeeringNamesById(outline: ArchiveOutline): Map<string, string> {
  const peerings = outline.records.filter(
    ({ kind, fields }) => kind === "peering" && !endedStates.includes(fields.State),
  );
  return new Map(peerings.map(({ fields }) => [toTextOrEmpty(fields.ID), toTextOrEmpty(fields.Name)]));
}

export function checkRestoredPeerings(snapshot: ArchiveOutline, isInPlace: boolean): PreflightCheckResult[] {
  const names = [...getPeeringNamesById(snapshot).values()];
  if (names.length === 0) return [];
  const title = `The snapshot has ${formatCountWithNoun(names.length, "cluster peering")}: ${formatShortList(names)}`;
  const deletedPeeringText = "A peering that was deleted after the snapshot is restored, but doesn't work.";
  if (isInPlace)
    return [
      createPreflightWarning("peering", title, {
        reason: "in place",
        detail: `A peer's services can keep their old addresses from the snapshot until the leader restarts. ${deletedPeeringText}`,
        todo: "Restart the leader after the restore, then check each peering.",
        accept: "I will restart the leader and check the peerings",
      }),
    ];
  return [
    createPreflightWarning("peering", title, {
      reason: otherClusterReason,
      detail: `The target can take over the peering of the snapshot's cluster, so that the peer's lookups return the target's hosts. ${deletedPeeringText}`,
      todo: "If that cluster is still running, first restart the target's servers with peering { enabled = false }.",
      accept: "The snapshot's cluster is gone, or peering is off in the target",
    }),
  ];
}

export function checkLostPeerings({
  snapshot,
  live,
}: {
  snapshot: ArchiveOutline;
  live: ArchiveOutline;
}): PreflightCheckResult[] {
  const restored = getPeeringNamesById(snapshot);
  const names = [...getPeeringNamesById(live)].filter(([id]) => !restored.has(id)).map(([, name]) => name);
  if (names.length === 0) return [];
  return [
    createPreflightWarning(
      "lost_peering",
      `The restore removes ${formatCountWithNoun(names.length, "cluster peering")}: ${formatShortList(names)}`,
      {
        reason: "removed",
        detail: "The snapshot lacks the current peering, so the clusters stop sharing their services.",
        todo: "After the restore, delete the peering in both clusters, and establish it again with a new token.",
        accept: "I will establish the removed peerings again",
      },
    ),
  ];
}

export async function checkCaProvider(
  index: ContentsIndex,
  isInPlace: boolean,
): Promise<PreflightCheckResult[]> {
  for await (const { fields } of readIndexRecords(index, "ca-config")) {
    const provider = toTextOrEmpty(fields.Provider);
    if (provider === "" || provider === "consul") continue;
    const texts = isInPlace
      ? {
          reason: "in place",
          detail:
            "The restore reverts the provider's settings and credentials, but not the data that the provider stores.",
          todo: "If they have changed since, set the CA configuration again after the restore.",
          accept: "I will check the CA configuration",
        }
      : {
          reason: otherClusterReason,
          detail:
            "The target will contact the provider with the settings and credentials of the snapshot's cluster, and can replace that cluster's intermediate certificate.",
          todo: "If that cluster is still running, first block the target's access to the provider.",
          accept: "The snapshot's cluster is gone, or the target can't reach its CA provider",
        };
    return [
      createPreflightWarning(
        "ca_provider",
        `The snapshot's service mesh uses an external CA provider: ${provider}`,
        texts,
      ),
    ];
  }
  return [];
}

/** Which next steps these warnings need. */
export function decidePeeringAndCaSteps(lines: readonly PreflightCheckResult[]) {
  const findCheck = (checkName: PreflightCheckResult["name"]) => lines.find(({ name }) => name === checkName);
  const peering = findCheck("peering");
  return {
    copiedPeering: peering?.reason === otherClusterReason,
    peerServices: peering !== undefined && peering.reason !== otherClusterReason,
    deadPeering: (peering ?? findCheck("lost_peering")) !== undefined,
    caProvider: findCheck("ca_provider") !== undefined,
  };
}
