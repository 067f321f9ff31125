import { type KeyPath, rootFolder } from "#core/engine/archive/changes/index.ts";
import { dayMs } from "#core/kernel/durations.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import type { Loss } from "../contract.ts";
import { type LossKind, lossKinds } from "../names.ts";
import { toLost } from "../removal-view.ts";
import { createRoutine, routineMs, type Unusual } from "../routine.ts";
import type { RemovalRecord } from "../store.ts";
import { toFolder } from "./missing-parts.ts";
import type { LossStore, Taken } from "./store.ts";

/** A snapshot after which records may have been lost. */
export type Source = Pick<Loss, "snapshot" | "missingIn" | "removalId"> & {
  /** The snapshot before the records were removed. `snapshot` is another one if it was deleted or replaced. */
  afterId: string;
  /** What its summary calls a loss. null: there is no summary, or routine is no excuse. */
  lost: Unusual | null;
  /** Where to search without a summary. */
  folders: readonly KeyPath[];
  kinds: readonly LossKind[];
};

export type SourceDeps = {
  store: LossStore;
  /** The latest restore between two times that may have replaced all data. */
  restoredIn: (dc: Datacenter, since: Date, until: Date) => Promise<{ snapshotId: string } | null>;
};

/** Each costs a look into an index in every check that finds other names. */
const summariesMax = 24;
const uncomparedMax = 3;
const everything = { lost: null, folders: [rootFolder], kinds: lossKinds, removalId: null };

/** Under which name `countRecords` counts a record type. */
export function countedAs(kind: LossKind): string | null {
  if (kind.startsWith("acl-")) return "acl";
  if (kind === "config-entry" || kind === "intention") return "config";
  if (kind === "node" || kind === "service") return `${kind}s`;
  return kind === "kv" ? "keys" : null;
}

const toHeld = ({ id, takenAt }: Taken) => ({ snapshotId: id, takenAt: takenAt.toISOString() });

/** Accidents and restores say nothing about what is routine. */
export const historyOf = async (store: LossStore, dc: Datacenter, since: Date, until?: Date) =>
  (await store.summaries(dc, since, until)).filter(({ removalId }) => removalId === null);

/** Finds the snapshots to compare with the present: that of a removal first, then the others, newest first. */
export function createSources({ store, restoredIn }: SourceDeps) {
  /** After a restore, the datacenter is meant to have what the restored snapshot has. */
  async function between(dc: Datacenter, before: Taken | null, until: Date) {
    if (before === null) return null;
    const restored = await restoredIn(dc, before.takenAt, until);
    const found = restored === null ? before : await store.good(restored.snapshotId);
    return found === null ? null : { snapshot: toHeld(found), afterId: before.id };
  }

  async function ofRemoval(removal: RemovalRecord | null): Promise<Source[]> {
    const full = removal?.fullSnapshotId == null ? null : await store.good(removal.fullSnapshotId);
    if (removal === null || full === null) return [];
    const names = toLost(removal).map(({ name }) => name);
    const watched = names.flatMap((name) => /^folder:(.*)$/s.exec(name)?.slice(1) ?? []).map(toFolder);
    const folders = names.includes("keys") ? [rootFolder] : watched;
    const kinds = lossKinds.filter((kind) => kind === "kv" || names.includes(countedAs(kind) ?? ""));
    const missingIn = toHeld({ id: removal.snapshotId, takenAt: removal.startedAt });
    const snapshot = toHeld(full);
    return [{ snapshot, afterId: full.id, missingIn, removalId: removal.id, lost: null, folders, kinds }];
  }

  async function ofSummaries(dc: Datacenter, since: Date, now: Date): Promise<Source[]> {
    const recent = (await store.summaries(dc, since)).filter(
      ({ takenAt, kinds }) => new Date(takenAt) <= now && kinds.some(({ removed }) => removed > 0),
    );
    if (recent.length === 0) return [];
    const { lostIn } = createRoutine(await historyOf(store, dc, new Date(since.getTime() - routineMs)));
    const largest = recent
      .map((summary) => ({ ...summary, lost: lostIn(summary) }))
      .filter(({ lost }) => lost.count > 0)
      .sort((a, b) => Number(b.lost.leads) - Number(a.lost.leads) || b.lost.count - a.lost.count);
    const sources: Source[] = [];
    for (const { id, takenAt, beforeId, beforeAt, lost } of largest.slice(0, summariesMax)) {
      const before = await store.takenUntil(dc, beforeAt ?? since, id);
      const found = await between(dc, before, new Date(takenAt));
      const missingIn = { snapshotId: id, takenAt };
      if (found !== null) sources.push({ ...everything, ...found, afterId: beforeId ?? "", missingIn, lost });
    }
    return sources;
  }

  return async (
    dc: Datacenter,
    latest: Taken,
    removal: RemovalRecord | null,
    now: Date,
  ): Promise<Source[]> => {
    const since = new Date(now.getTime() - dayMs);
    const earlier = await ofSummaries(dc, since, now);
    for (const one of await store.uncompared(dc, since, now, uncomparedMax)) {
      const found = await between(dc, await store.takenUntil(dc, one.takenAt, one.id), one.takenAt);
      if (found !== null) earlier.push({ ...everything, ...found, missingIn: toHeld(one) });
    }
    earlier.sort((a, b) => (b.missingIn?.takenAt ?? "").localeCompare(a.missingIn?.takenAt ?? ""));
    const last = await between(dc, latest, now);
    const sinceLatest = last === null ? [] : [{ ...everything, ...last, missingIn: null }];
    return [...(await ofRemoval(removal)), ...sinceLatest, ...earlier];
  };
}
