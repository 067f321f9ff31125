// What the timeline of a key has left out, so that a limit never looks like "nothing found".
import type { FoundKeys } from "#core/inspect/changes/contract.ts";
import type { KeyHistory } from "#core/inspect/contents/contract.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatUtcShort } from "#core/kernel/text/time-text.ts";
import { joinSentences } from "../phrase.ts";
import type { KeyPresence } from "./key-presence.ts";

export function describeHistoryLimits(history: KeyHistory, nowMs: number): string {
  const { unread, unchecked, unsearchedUntil, olderSteps, isMissingWhole, last } = history;
  return joinSentences(
    unread === 0 ? "" : `${formatCountWithNoun(unread, "snapshot")} could not be searched.`,
    unsearchedUntil === null
      ? ""
      : `Snapshots up to ${formatUtcShort(unsearchedUntil, nowMs)} weren't searched. Search at the top of the page to include them.`,
    olderSteps === 0
      ? ""
      : `${formatCountWithNoun(olderSteps, "older change isn't", "older changes aren't")} listed.`,
    isMissingWhole || !last?.isNewest
      ? ""
      : "Not all older snapshots were checked for keys that this folder has lost. Search for a key's name to find it.",
    unchecked === 0
      ? ""
      : `For ${formatCountWithNoun(unchecked, "snapshot")}, only the size of this large folder was compared. Search a subfolder to see every write.`,
  );
}

/** If keys are missing, their sentence already says "at least". */
export function describePresenceLimit(presence: KeyPresence | null): string {
  if (presence === null || presence.missing > 0 || [0, presence.keys].includes(presence.present)) return "";
  return `Only ${formatCount(presence.present)} of its ${formatCountWithNoun(presence.keys, "key")} were checked.`;
}

export function describeSimilarKeyLimits(similar: FoundKeys | null): string {
  if (similar?.hasMore) return "More names match than are listed. Type more of the name.";
  if (similar?.nextCursor == null) return "";
  return "Older snapshots weren't searched for similar names. Search at the top of the page to include them.";
}
