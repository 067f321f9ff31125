import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import type { OfferedSnapshot, SnapshotChoice } from "#core/restore/full/contract.ts";
import { escapeForTerminal } from "../terminal/escape.ts";

/** Why the latest snapshot may be the wrong one, what to do, and a line for each of the two. */
export function formatSnapshotChoice({ reason, latest, complete }: SnapshotChoice, advice: string): string {
  const lines = [
    formatOfferLine("latest:  ", latest),
    ...(complete === null ? [] : [formatOfferLine("complete:", complete)]),
  ];
  return [`${reason} ${advice}`, ...lines].map((line) => escapeForTerminal(line)).join("\n");
}

const formatOfferLine = (label: string, { id, takenAt, countsText }: OfferedSnapshot): string =>
  `  ${label} ${id} (${formatUtcTimestamp(takenAt)}, ${countsText})`;
