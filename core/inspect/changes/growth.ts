import type { ContentsIndex, KeyName, KvTotals } from "#core/engine/archive/contents-index/index.ts";
import type { RecordKind } from "#core/engine/archive/contract.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/scope.ts";
import { foldersBelow } from "./folders.ts";
import { type SizeChange, steadyGrowthOf } from "./growth-rule.ts";
import type { ChangeStore } from "./store.ts";

export type Growth = ReturnType<typeof createGrowth>;
/** The record type that takes the most space. `folder`: the deepest one with most of the keys' bytes. */
export type Largest = { kind: RecordKind; count: number; percent: number; folder: KeyName | null };
type Latest = Datacenter & { id: string; takenAt: string; archiveBytes: number | null };

const depthMax = 4;

/** Finds archives that grow steadily, and what fills them. Each snapshot is examined once. */
export function createGrowth(deps: {
  store: Pick<ChangeStore, "sizeAt">;
  contents: Pick<ContentsService, "openWhole">;
}) {
  return {
    of: oncePerSnapshot(
      (latest): Promise<SizeChange | null> =>
        steadyGrowthOf({ atMs: Date.parse(latest.takenAt), bytes: latest.archiveBytes ?? 0 }, (atMs) =>
          deps.store.sizeAt(latest, new Date(atMs)),
        ),
    ),
    /** Returns null if the snapshot's index can't be read. */
    largestIn: oncePerSnapshot(async ({ id }): Promise<Largest | null> => {
      const index = await deps.contents.openWhole(id, null).catch(() => null);
      return index === null ? null : largestOf(index);
    }),
  };
}

function oncePerSnapshot<T>(find: (latest: Latest) => Promise<T>): (latest: Latest) => Promise<T> {
  const known = new Map<string, { id: string; found: T }>();
  return async (latest) => {
    const before = known.get(toScopeKey(latest));
    if (before?.id === latest.id) return before.found;
    const found = await find(latest);
    known.set(toScopeKey(latest), { id: latest.id, found });
    return found;
  };
}

/** At least half of an archive that has doubled is new, so its largest part is the one that grew. */
async function largestOf(index: ContentsIndex): Promise<Largest | null> {
  const [largest] = index.kinds();
  if (largest === undefined) return null;
  const { kind, count, bytes } = largest;
  const percent = Math.round((100 * bytes) / index.kinds().reduce((sum, one) => sum + one.bytes, 0));
  if (kind !== "kv") return { kind, count, percent, folder: null };
  // The index only knows the values' bytes by folder, so each key gets an equal share of the rest.
  const bytesPerKey = (bytes - (await index.kv.stats("")).valueBytes) / count;
  const isMost = ({ keys, valueBytes }: KvTotals) => valueBytes + keys * bytesPerKey > bytes / 2;
  const deepest = async (folder: KeyName | null, depth: number): Promise<KeyName | null> => {
    const inside = depth === depthMax ? [] : await foldersBelow(index, folder?.text ?? "");
    const found = inside.find(isMost);
    return found === undefined ? folder : deepest(found.path, depth + 1);
  };
  return { kind, count, percent, folder: await deepest(null, 0) };
}
