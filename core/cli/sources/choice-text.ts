import type { OfferedSnapshot, SnapshotChoice } from "#core/restore/full/contract.ts";
import { formatTime } from "../numbers.ts";
import { visible } from "../visible-text.ts";

/** Why the latest snapshot may be the wrong one, what to do, and a line for each of the two. */
export function choiceText({ reason, latest, complete }: SnapshotChoice, advice: string): string {
  const lines = [lineOf("latest:  ", latest), ...(complete === null ? [] : [lineOf("complete:", complete)])];
  return [`${reason} ${advice}`, ...lines].map((line) => visible(line)).join("\n");
}

const lineOf = (label: string, { id, takenAt, countsText }: OfferedSnapshot): string =>
  `  ${label} ${id} (${formatTime(takenAt)}, ${countsText})`;
