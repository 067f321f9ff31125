import { addKey, createNameSet } from "#core/engine/archive/changes/index.ts";
import type { OwnPartialWrites, OwnWrites } from "#core/inspect/changes/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { RestoreStore } from "#core/restore/full/index.ts";
import {
  estimateRemovedByUndo,
  type PartialRestoreFiles,
  type PartialRestoreStore,
  parseStoredPlanFacts,
  readDeletedItems,
  readWrittenItems,
  toKindAndIdentity,
  type WrittenItem,
} from "#core/restore/partial/index.ts";

type WriteStores = {
  restoreStore: Pick<RestoreStore, "findLastReplacing">;
  partialRestoreStore: Pick<PartialRestoreStore, "listInEffect" | "findLastApplied" | "listUndone">;
};

function toWrittenNames(items: readonly WrittenItem[]) {
  const keys = createNameSet();
  const kinds = new Set<string>();
  for (const { kind, id } of items)
    if (kind !== "kv") kinds.add(kind);
    else {
      const bytes = Buffer.from(id, "base64url");
      addKey(keys, { bytes, start: 0, end: bytes.length });
    }
  return { keys, kinds };
}

function toCreatedNames(items: readonly WrittenItem[]) {
  const created = items.filter(({ isCreated }) => isCreated);
  return {
    keys: toWrittenNames(created).keys,
    identities: new Set(created.filter(({ kind }) => kind !== "kv").map(({ id }) => id)),
  };
}

/** Snapkeep's own writes to datacenters, which explain missing or restored records. */
export function createOwnWritesReader(
  { restoreStore, partialRestoreStore }: WriteStores,
  plans: PartialRestoreFiles,
) {
  async function listItems(
    partialRestores: readonly { id: string }[],
    results: readonly WrittenItem["result"][],
  ): Promise<WrittenItem[]> {
    const items: WrittenItem[] = [];
    for (const { id } of partialRestores)
      for await (const item of readWrittenItems(plans, id))
        if (results.includes(item.result)) items.push(item);
    return items;
  }

  return {
    async readWritesBetween(dc: Datacenter, since: Date, until: Date): Promise<OwnWrites> {
      const writes = (await partialRestoreStore.listInEffect(dc, since, until)).map((row) => {
        const { counts, created } = parseStoredPlanFacts(row);
        const { acl = 0, config = 0 } = created ?? {};
        return {
          atMs: row.appliedAt?.getTime() ?? 0,
          counts: { keys: counts.create - acl - config, acl, config },
          snapshotId: row.snapshotId,
          deletedCount: counts.delete,
        };
      });
      const undos = (await partialRestoreStore.listUndone(dc, since, until)).map((row) => ({
        fromMs: row.appliedAt?.getTime() ?? 0,
        untilMs: row.undoneAt?.getTime() ?? 0,
        removed: estimateRemovedByUndo(row),
      }));
      return { writes, undos };
    },

    /** The additions that partial restores have deleted. */
    async readDeletedNames(dc: Datacenter, since: Date, until: Date) {
      const keys = createNameSet();
      const identities = new Set<string>();
      const applied = await partialRestoreStore.listInEffect(dc, since, until);
      for (const plan of applied.filter((row) => parseStoredPlanFacts(row).counts.delete > 0))
        for await (const { kind, id } of readDeletedItems(plans, plan.id))
          if (kind === "kv") keys.add(Buffer.from(id, "base64url"));
          else identities.add(id);
      return { keys, identities };
    },

    async readPartialWrites(dc: Datacenter, since: Date, until: Date): Promise<OwnPartialWrites> {
      const restores = [];
      const inEffect = new Set<string>();
      for (const { id, snapshotId } of await partialRestoreStore.listInEffect(dc, since, until)) {
        // Someone else may have written the snapshot's value first.
        const items = await listItems([{ id }], ["applied", "matched"]);
        for (const item of items) inEffect.add(toKindAndIdentity(item.kind, item.id));
        restores.push({ snapshotId, ...toWrittenNames(items), created: toCreatedNames(items) });
      }
      const undos = await partialRestoreStore.listUndone(dc, since, until);
      const items = (await listItems(undos, ["undone"])).filter(
        ({ kind, id }) => !inEffect.has(toKindAndIdentity(kind, id)),
      );
      if (items.length === 0) return { restores, undone: null };
      const undone = {
        ...toWrittenNames(items),
        restoredAt: new Date(Math.min(...undos.map(({ appliedAt }) => appliedAt?.getTime() ?? 0))),
        deleted: toCreatedNames(items),
        restoredIds: items.map(({ id, ref = id }) => ({ oldId: id, newId: ref })),
      };
      return { restores, undone };
    },

    /** The writes of partial restores and their undos in a period. `index` is 0 if it is unknown, as for all undos. */
    listWrites: async (dc: Datacenter, since: Date, until: Date): Promise<WrittenItem[]> => [
      ...(await listItems(await partialRestoreStore.listInEffect(dc, since, until), ["applied"])),
      ...(await listItems(await partialRestoreStore.listUndone(dc, since, until), ["undone"])),
    ],

    /** The IDs of the snapshots that were restored, in full or in part. A rollback repairs no deletion. */
    async listRestoredSnapshotIds(dc: Datacenter, since: Date, until: Date): Promise<string[]> {
      const restore = await restoreStore.findLastReplacing(dc, since, until);
      const appliedRestores = [
        ...(restore?.returnOf === null ? [restore] : []),
        ...(await partialRestoreStore.listInEffect(dc, since, until)),
      ];
      return [...new Set(appliedRestores.map(({ snapshotId }) => snapshotId))];
    },

    /** When something was last written back. */
    async findLastWriteTime(dc: Datacenter, since: Date, until: Date): Promise<Date | null> {
      const restored = await restoreStore.findLastReplacing(dc, since, until);
      const applied = await partialRestoreStore.findLastApplied(dc, since);
      const times = [restored?.firstByteSentAt, applied?.appliedAt]
        .filter((at) => at != null)
        .map((at) => at.getTime());
      return times.length === 0 ? null : new Date(Math.max(...times));
    },
  };
}
