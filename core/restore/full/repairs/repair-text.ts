import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import type { RepairedNodes } from "../contract.ts";

export function describeRepairedNodes({ repaired, endedSessions }: RepairedNodes): string {
  const names = repaired.length === 0 ? "" : ` (${formatShortList(repaired, 20)})`;
  return `Repaired ${formatCountWithNoun(repaired.length, "node")}${names}, ended ${formatCountWithNoun(endedSessions, "session")}`;
}

export const describeSavedPreviousToken = (accessorId: string): string =>
  `The cluster now uses the token with AccessorID ${accessorId}`;

export const describeSavedNewToken = (accessorId: string): string =>
  `The cluster now uses the token with AccessorID ${accessorId}`;
