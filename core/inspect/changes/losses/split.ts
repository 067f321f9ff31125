// A user can mark some folders of a loss as intended. They become a loss of their own, and the rest stays open.
import { createMissingKeyFinder, isKeyInNameSet } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { newLossId } from "#core/kernel/ids.ts";
import type { LossKind } from "../names.ts";
import { isLargeFallWithoutPeers } from "../rule/counts.ts";
import { toRawKeyName } from "../rule/keys.ts";
import { judgeLossLevels, updateLossLevels } from "../rule/level.ts";
import { describeLossParts } from "./build-parts.ts";
import { isLargeLoss, isNoticeOrSmaller, type TrackedLoss } from "./loss.ts";
import { countUnderName } from "./lost-counts.ts";
import {
  countMissingItems,
  intersectKeys,
  intersectMissing,
  type MissingRecordSet,
  mergeMissing,
  subtractMissing,
  toKeySet,
  toNameSet,
} from "./missing.ts";
import { toFolderKeyPath } from "./missing-parts.ts";
import { applyLossEvent, type LossMoment } from "./state.ts";

/** `paths`: a folder ends with a slash, and any other path is one key. `looseKeysIn`: folders without their subfolders. */
type LossChoice = {
  paths: readonly string[];
  looseKeysIn: readonly string[];
  kinds: readonly LossKind[];
};
export type SplitLoss = { chosen: TrackedLoss; rest: TrackedLoss };

/**
 * @param index of the loss's snapshot
 * @returns null if the choice is the whole loss
 * @throws AppError `conflict` if the loss has nothing in one of the paths or record types
 */
export async function splitLoss(
  loss: TrackedLoss & { missing: MissingRecordSet },
  choice: LossChoice,
  { index, percent, moment }: { index: ContentsIndex; percent: number; moment: LossMoment },
): Promise<SplitLoss | null> {
  const missing = await selectChosenRecords(loss.missing, choice, index);
  const restMissing = narrowMissing(loss.missing, subtractMissing(loss.missing, missing));
  if (countMissingItems(restMissing) === 0) return null;
  const marked = await describeLossParts(missing, index);
  const unmarked = await describeLossParts(restMissing, index);
  const chosen = {
    ...loss,
    ...judgeLossLevels(missing, false),
    id: newLossId(),
    ...marked,
    lostCounts: [],
    largeUntil: null,
    // It only explains the fall that its own records have caused.
    counts: Object.fromEntries(
      Object.entries(loss.counts).map(([name, count]) => [
        name,
        count + countUnderName(name, unmarked.parts),
      ]),
    ),
    formerId: null,
    alertKey: null,
    keepsUpTo: null,
  };
  const lostCounts = loss.lostCounts.map((lost) => ({
    ...lost,
    usual: Math.max(lost.left, lost.usual - countUnderName(lost.name, marked.parts)),
  }));
  const rest = {
    ...loss,
    ...unmarked,
    lostCounts: isLargeLoss(loss)
      ? lostCounts.filter((lost) => isLargeFallWithoutPeers(lost, percent))
      : loss.lostCounts,
    partlyMarkedAt: moment.at,
  };
  const judged = updateLossLevels(rest, moment);
  // The status has shown the other folders, too, so they stay there, however few their keys are.
  const isEased = !isNoticeOrSmaller(loss.currentLevel) && isNoticeOrSmaller(judged.currentLevel);
  return {
    chosen,
    rest: isEased ? applyLossEvent({ ...judged, level: loss.level }, "partlyMarked", moment) : judged,
  };
}

async function selectChosenRecords(
  missing: MissingRecordSet,
  { paths, looseKeysIn, kinds }: LossChoice,
  index: ContentsIndex,
): Promise<MissingRecordSet> {
  const missingNames = toNameSet(missing.keys);
  const keys = createMissingKeyFinder(index, (key) => isKeyInNameSet(missingNames, key));
  const pieces = new Map<string, MissingRecordSet>();
  for (const path of paths) {
    const keyPath = { ...toFolderKeyPath(path), isFolder: path.endsWith("/") };
    pieces.set(`under "${path}"`, toKeySet(await keys.readNameHashes([keyPath])));
  }
  for (const folder of looseKeysIn) {
    const looseKeys = keys.where((key) => !toRawKeyName(key).includes("/", Buffer.byteLength(folder)));
    pieces.set(
      `directly in "${folder}"`,
      toKeySet(await looseKeys.readNameHashes([toFolderKeyPath(folder)])),
    );
  }
  for (const kind of kinds) {
    // A config entry takes its items along.
    const entries = new Set(
      missing.records
        .filter((record) => record.kind === kind && !record.isItem)
        .map(({ identity }) => identity),
    );
    pieces.set(`of the type ${kind}`, {
      ...toKeySet(kind === "kv" ? missing.keys : undefined),
      records: missing.records.filter(
        (record) => record.kind === kind || (record.isItem && entries.has(record.identity)),
      ),
      shortfalls: missing.shortfalls.filter((shortfall) => shortfall.kind === kind),
    });
  }
  for (const [label, piece] of pieces)
    if (countMissingItems(piece) === 0)
      throw createConflictError(
        `The loss has nothing ${label}. Review it again. A folder ends with a slash.`,
      );
  const { back: _, ...withoutBack } = missing;
  return narrowMissing(withoutBack, mergeMissing(...pieces.values()));
}

/** Keeps the state of each record that stays. */
function narrowMissing(missing: MissingRecordSet, part: MissingRecordSet): MissingRecordSet {
  return {
    ...missing,
    ...intersectMissing(missing, part),
    uncomparedKeys: intersectKeys(missing.uncomparedKeys, part.keys),
    rewrittenKeys: intersectKeys(missing.rewrittenKeys, part.keys),
  };
}
