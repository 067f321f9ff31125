import { countNewerKeys, rootFolder } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { ComingBack, Loss, MissingPart } from "../contract.ts";
import { lossKinds } from "../names.ts";
import { byKindAndSize, createPartFinder, joinPaths, type LiveNames } from "./missing-parts.ts";

type Sides = { picked: ContentsIndex; latest: ContentsIndex; live: LiveNames };

/**
 * The records of a snapshot that the datacenter lacks, routine or not. Those of losses are counted first.
 * @param losses the most urgent first
 */
export async function findComingBack(
  snapshotId: string,
  { picked, latest, live }: Sides,
  losses: readonly Loss[],
): Promise<ComingBack> {
  const finder = createPartFinder(live, latest);
  const of = (lossId: string | null, parts: readonly MissingPart[]) =>
    parts.map((part) => ({ ...part, lossId })).sort(byKindAndSize);
  const parts: ComingBack["parts"] = [];
  for (const { id, snapshot, parts: lost } of losses) {
    const found = await finder.keys(
      picked,
      lost.flatMap(({ place: keyPath }) => keyPath ?? []),
    );
    for (const { kind } of lost) if (kind !== "kv") found.push(...(await finder.records(picked, kind)));
    // The loss has the counts that all screens show, also while there are no live names.
    const isOwn = snapshot.snapshotId === snapshotId;
    parts.push(...(isOwn ? lost.map((part) => ({ ...part, lossId: id })) : of(id, found)));
  }
  const others = await finder.keys(picked, joinPaths(await finder.keyPaths(picked, rootFolder)));
  for (const kind of lossKinds) if (kind !== "kv") others.push(...(await finder.records(picked, kind)));
  parts.push(...of(null, others));
  const count = parts.reduce((sum, part) => sum + part.count, 0);
  const keys = live.get("kv");
  if (keys === undefined) return { comparedWith: "snapshot", count, parts, newerKeys: null };
  return { comparedWith: "live", count, parts, newerKeys: await countNewerKeys(picked, keys) };
}
