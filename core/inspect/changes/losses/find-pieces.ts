import type { KeyPath } from "#core/engine/archive/changes/index.ts";
import { type ContentsIndex, ContentsIndexError } from "#core/engine/archive/contents-index/index.ts";
import type { PathChange } from "../contract.ts";
import type { LossKind } from "../names.ts";
import type { Summary, Unusual } from "../routine.ts";
import {
  type CountedPart,
  createPartFinder,
  joinPaths,
  type LiveNames,
  overlap,
  type PartFinder,
} from "./missing-parts.ts";
import type { NewPiece } from "./pieces.ts";
import type { Source } from "./sources.ts";

type Search = {
  sources: readonly Source[];
  live: LiveNames;
  latest: ContentsIndex;
  open: (snapshotId: string) => Promise<ContentsIndex | null>;
  /** The part of a removal that isn't routine. Without a time, it is from now. */
  lostIn: (removed: Omit<Summary, "takenAt">, takenAt: string | undefined) => Promise<Unusual>;
};

/** Compares each source with the present. @returns `unread`: the sources whose index could not be read, by `afterId` */
export async function findPieces(search: Search): Promise<{ pieces: NewPiece[]; unread: string[] }> {
  const finder = createPartFinder(search.live, search.latest);
  const pieces: NewPiece[] = [];
  const unread: string[] = [];
  for (const source of search.sources) {
    const index = await search.open(source.snapshot.snapshotId);
    const parts = await (index === null
      ? Promise.resolve(null)
      : partsOf(index, source, finder, search)
    ).catch((error: unknown) => {
      if (error instanceof ContentsIndexError) return null;
      throw error;
    });
    if (index === null || parts === null) unread.push(source.afterId);
    const { snapshot, missingIn, removalId, afterId } = source;
    const lastIndex = index?.facts.lastIndex ?? 0;
    for (const part of parts ?? [])
      pieces.push({
        ...part,
        snapshot,
        missingIn,
        removalId,
        afterId,
        lastIndex,
        weight: weightOf(part, source),
      });
  }
  return { pieces, unread };
}

async function partsOf(index: ContentsIndex, source: Source, finder: PartFinder, search: Search) {
  const partsIn = async (keyPaths: readonly KeyPath[], kinds: readonly LossKind[]) => {
    const parts = await finder.keys(index, joinPaths(keyPaths));
    for (const kind of kinds) if (kind !== "kv") parts.push(...(await finder.records(index, kind)));
    return parts;
  };
  const { lost, missingIn, removalId } = source;
  if (lost !== null)
    return partsIn(
      lost.keyPaths,
      lost.kinds.map(({ kind }) => kind),
    );
  // Only live names can show what was removed after the latest snapshot.
  const kinds = source.kinds.filter((kind) => missingIn !== null || search.live.has(kind));
  const removedFrom: PathChange[] = [];
  for (const folder of kinds.includes("kv") ? source.folders : [])
    removedFrom.push(...(await finder.keyPaths(index, folder)));
  if (removalId !== null) return partsIn(removedFrom, kinds);
  const records = await partsIn([], kinds);
  if (removedFrom.length + records.length === 0) return [];
  const counts = records.map(({ kind, count }) => ({ kind, added: 0, changed: 0, removed: count }));
  const unusual = await search.lostIn({ kinds: counts, mostlyIn: [], removedFrom }, missingIn?.takenAt);
  return [
    ...(await partsIn(unusual.keyPaths, [])),
    ...records.filter((part) => unusual.kinds.some(({ kind }) => kind === part.kind)),
  ];
}

/** A queue that lost two keys has soon lost all others of that snapshot, too. That doesn't make the two a large loss. */
function weightOf({ kind, place: keyPath, count }: CountedPart, { lost }: Source): number {
  if (lost === null) return count;
  const inside = lost.keyPaths
    .filter((one) => overlap(one, keyPath))
    .reduce((sum, one) => sum + one.removed, 0);
  return Math.min(count, kind === "kv" ? inside : (lost.kinds.find((one) => one.kind === kind)?.count ?? 0));
}
