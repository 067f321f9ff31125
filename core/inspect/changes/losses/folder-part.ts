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
  state: "open" | "back" | "backByName" | "intended";
};

const getPath = ({ place: keyPath }: MissingPart): string => keyPath?.text ?? "";

/** A part can be a folder around it, so only the index tells how many keys are its own. */
export const listPartsNearFolder = (parts: readonly MissingPart[], folder: string): MissingPart[] =>
  parts.filter((part) => part.kind === "kv" && doFoldersOverlap([getPath(part)], [folder]));

async function countKeysInFolder(index: ContentsIndex, hashes: Buffer, folder: string): Promise<number> {
  if (hashes.length === 0) return 0;
  const names = toNameSet(hashes);
  const keys = createMissingKeyFinder(index, (key) => isKeyInNameSet(names, key));
  return (await keys.readNameHashes([toFolderKeyPath(folder)])).length / hashBytes;
}

/** @param index of the loss's snapshot */
export async function judgeFolderPart(
  loss: StoredLoss & { missing: MissingRecordSet },
  folder: string,
  index: ContentsIndex,
): Promise<FolderPart> {
  const { missing, partlyMarkedAt } = loss;
  const absentCount = isLossBack(loss)
    ? 0
    : await countKeysInFolder(index, groupKeysByState(missing).absent, folder);
  // A key with another value isn't back.
  if (
    absentCount > 0 ||
    (!isLossBack(loss) && (await countKeysInFolder(index, listExistingKeys(missing), folder)) > 0)
  )
    return { absentCount, state: isLossIntended(loss) ? "intended" : "open" };
  // The keys that were marked have become a loss of their own.
  const isMarked =
    partlyMarkedAt !== null && (await countKeysInFolder(index, missing.back?.keys ?? noKeys, folder)) === 0;
  return { absentCount, state: isMarked ? "intended" : isLossBackByName(loss) ? "backByName" : "back" };
}

/** Without the index of its snapshot, a folder's part only ends with the whole loss. */
export function estimateFolderPart(loss: StoredLoss, folder: string): FolderPart {
  const parts = listPartsNearFolder(selectAbsentParts(loss.parts), folder);
  const absentCount = parts.every((part) => getPath(part).startsWith(folder)) ? sumPartCounts(parts) : null;
  return { absentCount, state: isLossIntended(loss) ? "intended" : isLossBack(loss) ? "backByName" : "open" };
}
