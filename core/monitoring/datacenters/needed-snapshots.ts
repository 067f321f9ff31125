import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { formatLossCounts, type Loss } from "#core/inspect/changes/contract.ts";
import type { LossService } from "#core/inspect/changes/index.ts";
import { nullIfNotFound } from "#core/kernel/errors.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import { isPartlyInReach, type Reach } from "#core/platform/access/contract.ts";
import type { NeededSnapshots } from "./contract.ts";
import type { OutageService } from "./outages/service.ts";
import { joinSentences } from "./phrase.ts";
import { pickOfferedSnapshot } from "./status/loss-text.ts";

type Deps = {
  snapshots: Pick<SnapshotService, "readScope">;
  losses: Pick<LossService, "readState">;
  outages: Pick<OutageService, "listKeptSnapshotIds">;
  /** Why a critical loss refuses the deletion of a snapshot, or null. */
  whyLossNeeds: (snapshotId: string) => Promise<string | null>;
};

const describeLostRecords = ({ parts, earlierSnapshot, folder }: Loss): string =>
  `${formatLossCounts(earlierSnapshot?.parts ?? parts)}${folder === null ? "" : ` (${folder})`}`;

/** Says which snapshots an open loss or an offer needs, whether or not retention is on. */
export function createNeededSnapshotLister({ snapshots, losses, outages, whyLossNeeds }: Deps) {
  /** @returns the reasons for a snapshot, or an empty text. */
  async function readReasons(dc: Datacenter): Promise<(snapshotId: string) => string> {
    // Snapshots outlive their cluster.
    const openLosses = (await losses.readState(dc).catch(nullIfNotFound))?.losses ?? [];
    const offeredIds = await outages.listKeptSnapshotIds(dc);
    return (snapshotId) => {
      const snapshotLosses = openLosses.filter(
        (loss) => pickOfferedSnapshot(loss)?.snapshotId === snapshotId,
      );
      return joinSentences(
        snapshotLosses.length === 0
          ? ""
          : `This is the last snapshot with ${formatShortList(snapshotLosses.map(describeLostRecords))} that ${dc.datacenter} is missing.`,
        offeredIds.has(snapshotId) ? `It has writes that ${dc.datacenter} may have lost.` : "",
      );
    };
  }

  return async (snapshotIds: readonly string[], reach: Reach): Promise<NeededSnapshots> => {
    const reasonsByDatacenter = new Map<string, (snapshotId: string) => string>();
    const rows: NeededSnapshots["rows"] = [];
    for (const snapshotId of new Set(snapshotIds)) {
      const { clusterId, datacenter } = (await snapshots.readScope(snapshotId).catch(nullIfNotFound)) ?? {};
      if (clusterId == null || datacenter == null) continue;
      const dc = { clusterId, datacenter };
      if (!isPartlyInReach(reach, dc)) continue;
      const describeReasons = reasonsByDatacenter.get(toScopeKey(dc)) ?? (await readReasons(dc));
      reasonsByDatacenter.set(toScopeKey(dc), describeReasons);
      const refusal = await whyLossNeeds(snapshotId);
      const text = refusal ?? describeReasons(snapshotId);
      if (text !== "") rows.push({ snapshotId, text, blocksDeletion: refusal !== null });
    }
    return { rows };
  };
}
