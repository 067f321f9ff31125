import type { ContentsIndex, IndexedKeyName, KvTotals } from "#core/engine/archive/contents-index/index.ts";
import type { RecordKind } from "#core/engine/archive/contract.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { listChildFolders } from "./folders.ts";
import { detectSteadyGrowth, type SizeChange } from "./growth-rule.ts";
import type { ChangeStore } from "./store.ts";

export type GrowthDetector = ReturnType<typeof createGrowthDetector>;
/** The record type that takes the most space. `folder`: the deepest one with most of the keys' bytes. */
type LargestRecordType = {
  kind: RecordKind;
  count: number;
  percent: number;
  folder: IndexedKeyName | null;
};
type LatestSnapshot = Datacenter & { id: string; takenAt: string; archiveBytes: number | null };

const depthMax = 4;

/** Finds archives that grow steadily, and what fills them. Each snapshot is examined once. */
export function createGrowthDetector(deps: {
  store: Pick<ChangeStore, "findArchiveSize">;
  contents: Pick<ContentsService, "openForSinglePass">;
}) {
  return {
    findSteadyGrowth: memoizePerSnapshot(
      (latest): Promise<SizeChange | null> =>
        detectSteadyGrowth({ atMs: Date.parse(latest.takenAt), bytes: latest.archiveBytes ?? 0 }, (atMs) =>
          deps.store.findArchiveSize(latest, new Date(atMs)),
        ),
    ),
    /** Returns null if the snapshot's index can't be read. */
    findLargestRecordType: memoizePerSnapshot(async ({ id }): Promise<LargestRecordType | null> => {
      const index = await deps.contents.openForSinglePass(id, null).catch(() => null);
      return index === null ? null : findLargestTypeAndFolder(index);
    }),
  };
}

function memoizePerSnapshot<T>(
  find: (latest: LatestSnapshot) => Promise<T>,
): (latest: LatestSnapshot) => Promise<T> {
  const resultsByDatacenter = new Map<string, { id: string; result: T }>();
  return async (latest) => {
    const before = resultsByDatacenter.get(toScopeKey(latest));
    if (before?.id === latest.id) return before.result;
    const result = await find(latest);
    resultsByDatacenter.set(toScopeKey(latest), { id: latest.id, result });
    return result;
  };
}

/** At least half of an archive that has doubled is new, so its largest part is the one that grew. */
async function findLargestTypeAndFolder(index: ContentsIndex): Promise<LargestRecordType | null> {
  const [largest] = index.kinds();
  if (largest === undefined) return null;
  const { kind, count, bytes } = largest;
  const percent = Math.round((100 * bytes) / sumField(index.kinds(), "bytes"));
  if (kind !== "kv") return { kind, count, percent, folder: null };
  // The index only knows the values' bytes by folder, so each key gets an equal share of the rest.
  const bytesPerKey = (bytes - (await index.kv.readTotals("")).valueBytes) / count;
  const hasMostBytes = ({ keys, valueBytes }: KvTotals) => valueBytes + keys * bytesPerKey > bytes / 2;
  const findDominantFolder = async (
    folder: IndexedKeyName | null,
    depth: number,
  ): Promise<IndexedKeyName | null> => {
    const childFolders = depth === depthMax ? [] : await listChildFolders(index, folder?.text ?? "");
    const dominantFolder = childFolders.find(hasMostBytes);
    return dominantFolder === undefined ? folder : findDominantFolder(dominantFolder.path, depth + 1);
  };
  return { kind, count, percent, folder: await findDominantFolder(null, 0) };
}
