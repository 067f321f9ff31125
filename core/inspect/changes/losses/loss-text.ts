import { formatAndList, formatCount, formatShortList } from "#core/kernel/text/format-text.ts";
import type { ChangeEffect } from "#core/platform/approvals/index.ts";
import { formatLossCounts, listLossFolders } from "../names.ts";
import type { LostCount } from "../rule/counts.ts";
import { isLargeLoss, type StoredLoss } from "./loss.ts";
import { countUnderName, selectPartsByCountName, sumPartCounts } from "./lost-counts.ts";

const nouns: Record<string, string> = {
  keys: "keys",
  nodes: "nodes",
  services: "service instances",
  acl: "ACL records",
  config: "config entries",
};

/**
 * `1,204 of 1,204 keys and 24 of 28 nodes`. Never contains names of keys, because it is sent to notification channels.
 */
export function describeLostCounts(lost: readonly LostCount[]): string {
  const phrases = lost.map(({ name, usual, left, ofPeers = 0 }) => {
    const noun = nouns[name] ?? "keys in a watched folder";
    return `${formatCount(usual - left)} of ${formatCount(usual - ofPeers)} ${noun}`;
  });
  return formatAndList(phrases);
}

/** What a loss lacks. Keys are counted by name, because new ones would hide some in the total. */
export function describeMissingRecords(loss: StoredLoss): string {
  const { parts } = loss;
  const keys = countUnderName("keys", parts);
  const lost = (isLargeLoss(loss) ? loss.lostCounts : [])
    .filter(({ name }) => parts.length === 0 || selectPartsByCountName(name, parts).length > 0)
    .map((lostCount) =>
      lostCount.name === "keys" && keys > 0
        ? { ...lostCount, left: Math.max(0, lostCount.usual - keys) }
        : lostCount,
    )
    .filter(({ usual, left }) => left < usual);
  return lost.length > 0 ? describeLostCounts(lost) : formatLossCounts(parts) || "records";
}

/**
 * Describes a mark to the user who must approve it. A loss that has changed needs a new request.
 * @param marked the loss, or the part of it that is marked
 */
export function describeMarkForApproval(loss: StoredLoss, marked: StoredLoss): ChangeEffect {
  const types = loss.lostCounts.map(({ name }) => name).sort();
  const folders = listLossFolders(marked.parts);
  const where = folders.length === 0 ? "" : ` in ${formatShortList(folders)}`;
  return {
    text: `mark the loss of ${describeMissingRecords(marked)}${where} as intended`,
    basis: isLargeLoss(marked)
      ? types.join(" ")
      : `${loss.formerId ?? loss.id} ${sumPartCounts(marked.parts)}`,
  };
}
