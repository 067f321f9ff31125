import { describeLostCounts } from "#core/inspect/changes/index.ts";
import { formatAndList, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { RestoreCandidate, RestoreCandidateChoice } from "./choose.ts";
import type { OfferedSnapshot, SnapshotChoice } from "./contract.ts";

/** A choice as pages, the API and the command show it. */
export function describeSnapshotChoice(choice: RestoreCandidateChoice): SnapshotChoice {
  const latest = toOfferedSnapshot(choice.latest);
  if (choice.pick === "latest") return createLatestOnlyChoice(latest);
  const { pick, complete, lacks } = choice;
  const lostCountsText = describeLostCounts(
    lacks.map((lack) => ({ ...lack, usual: Math.max(lack.usual, complete.counts[lack.name] ?? 0) })),
  );
  const days = Math.floor(Math.min(...lacks.map(({ forMs }) => forMs)) / dayMs);
  // New records hide missing ones in the counts.
  const missing = lacks.every(({ left }) => left === 0) ? lostCountsText : `at least ${lostCountsText}`;
  const reason =
    pick === "complete"
      ? `The latest snapshot is missing ${missing}. It may have been taken after an accidental deletion.`
      : `The latest snapshot is missing ${missing}, which had already been gone for ${formatCountWithNoun(days, "day")}.`;
  return { pick, latest, complete: toOfferedSnapshot(complete), reason };
}

export function createLatestOnlyChoice(latest: {
  id: string;
  takenAt: string;
  countsText?: string;
}): SnapshotChoice {
  const { id, takenAt, countsText = "" } = latest;
  return { pick: "latest", latest: { id, takenAt, countsText }, complete: null, reason: "" };
}

/** The snapshot to restore. If the console would let the user choose, programs get the latest snapshot. */
export const getSuggestedSnapshot = ({ pick, latest, complete }: SnapshotChoice): OfferedSnapshot =>
  pick === "complete" ? (complete ?? latest) : latest;

function toOfferedSnapshot({ id, atMs, counts: { keys, acl, config } }: RestoreCandidate): OfferedSnapshot {
  const countTexts = [
    ...(keys === undefined ? [] : [formatCountWithNoun(keys, "key")]),
    ...(acl ? [formatCountWithNoun(acl, "ACL record")] : []),
    ...(config ? [formatCountWithNoun(config, "config entry", "config entries")] : []),
  ];
  return { id, takenAt: new Date(atMs).toISOString(), countsText: formatAndList(countTexts) };
}
