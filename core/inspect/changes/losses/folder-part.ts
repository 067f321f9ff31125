import { createMissingKeyFinder, hashBytes, isKeyInNameSet } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { doFoldersOverlap } from "#core/kernel/consul/key-folders.ts";
import type { MissingPart } from "../contract.ts";
import { selectAbsentParts } from "../names.ts";
import type { StoredLoss } from "./loss.ts";
import { sumPartCounts } from "./lost-counts.ts";
import { groupKeysByState, listExistingKeys, type MissingRecordSet, noKeys, toNameSet } from "./missing.ts";
import { toFolderKeyPath } from "./missing-parts.ts";
import { isLossBackByName } from "./reported-loss.ts";
import { isLossBack, isLossIntended } from "./state.ts";

/** What a loss means for one folder. Its keys can be back while other folders are still missing. */
export type FolderPart = {
  /** The keys whose names don't exist again. null: it is unknown. */
  absentCount: number | null;
  /** Whether it is known that fewer than half of its keys are absent. */
  keepsMostKeys: boolean;
  state: "open" | "back" | "backByName" | "intended";
};

const getPath = ({ place: keyPath }: MissingPart): string => keyPath?.text ?? "";

/** A part can be a folder around it, so only the index tells how many keys are its own. */
export const listPartsNearFolder = (parts: readonly MissingPart[], folder: string): MissingPart[] =>
  parts.filter((part) => part.kind === "kv" && doFoldersOverlap([getPath(part)], [folder]));

/** Prepares the loss's names once for all folders. @param index of the loss's snapshot */
export function createFolderPartJudge(
  loss: StoredLoss & { missing: MissingRecordSet },
  index: ContentsIndex,
) {
  const { missing, partlyMarkedAt } = loss;
  /** @param hashes null: all keys count. */
  function createKeyCounter(hashes: Buffer | null) {
    const names = hashes && toNameSet(hashes);
    const keys = createMissingKeyFinder(index, (key) => names === null || isKeyInNameSet(names, key));
    return async (folder: string): Promise<number> =>
      hashes?.length === 0 ? 0 : (await keys.readNameHashes([toFolderKeyPath(folder)])).length / hashBytes;
  }
  const countAll = createKeyCounter(null);
  const countAbsent = createKeyCounter(isLossBack(loss) ? noKeys : groupKeysByState(missing).absent);
  const countExisting = createKeyCounter(isLossBack(loss) ? noKeys : listExistingKeys(missing));
  const countBack = createKeyCounter(missing.back?.keys ?? noKeys);

  return async function judgeFolderPart(folder: string): Promise<FolderPart> {
    const absentCount = await countAbsent(folder);
    const counts = {
      absentCount,
      keepsMostKeys: absentCount === 0 || 2 * absentCount < (await countAll(folder)),
    };
    // A key with another value isn't back.
    if (absentCount > 0 || (await countExisting(folder)) > 0)
      return { ...counts, state: isLossIntended(loss) ? "intended" : "open" };
    // The keys that were marked have become a loss of their own.
    const isMarked = partlyMarkedAt !== null && (await countBack(folder)) === 0;
    return { ...counts, state: isMarked ? "intended" : isLossBackByName(loss) ? "backByName" : "back" };
  };
}

/** Without the index of its snapshot, a folder's part only ends with the whole loss. */
export function estimateFolderPart(loss: StoredLoss, folder: string): FolderPart {
  const parts = listPartsNearFolder(selectAbsentParts(loss.parts), folder);
  const absentCount = parts.every((part) => getPath(part).startsWith(folder)) ? sumPartCounts(parts) : null;
  return {
    absentCount,
    keepsMostKeys: false,
    state: isLossIntended(loss) ? "intended" : isLossBack(loss) ? "backByName" : "open",
  };
}
