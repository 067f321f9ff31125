import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { shortenLongKey } from "#core/engine/archive/contents-index/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import type { LatestSnapshotCheck } from "../contract.ts";
import type { PartialRestoreFiles } from "../plan-files/files.ts";
import { type PlanItem, parsePlanItem } from "../plan-files/plan-item.ts";
import { loadPlanResults } from "../plan-files/results.ts";
import type { PartialRestoreRecord } from "../store.ts";

type Deps = { snapshots: SnapshotService; contents: ContentsService; files: PartialRestoreFiles };

/** A page waits for the answer, so only the first written items are looked up. */
const checkedItemsMax = 200;

/** Finds out whether restoring the target's latest snapshot would bring back what a partial restore has replaced. */
export async function checkLatestSnapshotOutdated(
  deps: Deps,
  plan: PartialRestoreRecord,
): Promise<LatestSnapshotCheck> {
  const { snapshots, contents, files } = deps;
  const { clusterId, datacenter, appliedAt, undoneAt } = plan;
  if (clusterId === null || appliedAt === null || undoneAt !== null) return { outdated: null };
  const snapshotId = await snapshots.findLatestGoodId(clusterId, datacenter);
  if (snapshotId === null || snapshotId === plan.snapshotId) return { outdated: null };
  const { takenAt, raftIndex } = await snapshots.get(snapshotId);
  if (Date.parse(takenAt) > appliedAt.getTime()) return { outdated: null };

  const archive = await snapshots.findStoredArchiveUnchecked(snapshotId).catch(nullIfExpected);
  const index = archive && (await contents.openExisting(archive));
  let lacksKeys = false;
  for (const item of await sampleAppliedItems(files, plan.id)) {
    // A record that was last written before the snapshot, and not again until the restore, is in the snapshot.
    let hasReplacedValue = item.before !== null && item.index > 0 && item.index <= (raftIndex ?? 0);
    if (item.kind === "kv" && index !== null) {
      const entries = await index.kv.findAll(shortenLongKey(Buffer.from(item.id, "base64url")));
      hasReplacedValue =
        item.before !== null && entries.some(({ modifyIndex }) => modifyIndex === item.index);
      lacksKeys ||= entries.length === 0 && item.want !== null;
    }
    if (hasReplacedValue) return { outdated: { snapshotId, takenAt, hasReplacedValues: true } };
  }
  return { outdated: lacksKeys ? { snapshotId, takenAt, hasReplacedValues: false } : null };
}

/** The items that replaced a value come first. */
async function sampleAppliedItems(files: PartialRestoreFiles, id: string): Promise<PlanItem[]> {
  const results = await loadPlanResults(files, id);
  const replacedItems: PlanItem[] = [];
  const createdItems: PlanItem[] = [];
  for await (const { text } of files.readLines(id, "items")) {
    const item = parsePlanItem(text);
    const items = item.before === null ? createdItems : replacedItems;
    if (results.byItem.get(item.n)?.result === "applied" && items.length < checkedItemsMax) items.push(item);
    if (replacedItems.length === checkedItemsMax) break;
  }
  return [...replacedItems, ...createdItems];
}
