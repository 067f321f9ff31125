import { countOf, someOf } from "#core/kernel/words.ts";
import type { RepairedNodes } from "../contract.ts";

export function repairedText({ repaired, endedSessions }: RepairedNodes): string {
  const names = repaired.length === 0 ? "" : ` (${someOf(repaired, 20)})`;
  return `Repaired ${countOf(repaired.length, "node")}${names}, ended ${countOf(endedSessions, "session")}`;
}

export const previousTokenText = (accessorId: string): string =>
  `The cluster now uses the token with AccessorID ${accessorId}`;

export const newTokenText = (accessorId: string): string =>
  `The cluster now uses the token with AccessorID ${accessorId}`;
