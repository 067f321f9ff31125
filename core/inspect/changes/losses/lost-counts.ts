// Connects the counts that make a loss large with the records that it lacks.

import type { KeyPath, LastingRecordCounts } from "#core/engine/archive/changes/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import type { LossKind } from "../names.ts";
import { isLargeFallWithoutPeers, type LostCount } from "../rule/counts.ts";
import { isPathOverlap, toFolderKeyPath } from "./missing-parts.ts";

export const sumPartCounts = (parts: readonly { count: number }[]): number => sumField(parts, "count");

/** Under which name `countLastingRecords` counts a record type. */
export function toCountName(kind: LossKind): string {
  if (kind.startsWith("acl-")) return "acl";
  if (kind === "config-entry" || kind === "intention") return "config";
  return kind === "kv" ? "keys" : `${kind}s`;
}

/** The folder whose keys are counted under a name, or null for other records. */
export const parseCountedFolder = (name: string): string | null =>
  name === "keys" ? "" : (/^folder:(.*)$/s.exec(name)?.[1] ?? null);

export type LostPart = { kind: LossKind; place?: KeyPath | null; count: number };

/** The parts that are counted under a name. */
export function selectPartsByCountName(name: string, parts: readonly LostPart[]): LostPart[] {
  const folder = parseCountedFolder(name);
  return parts.filter((part) =>
    folder === null
      ? toCountName(part.kind) === name
      : isPathOverlap(toFolderKeyPath(folder), part.place ?? null),
  );
}

export const countUnderName = (name: string, parts: readonly LostPart[]): number =>
  sumPartCounts(selectPartsByCountName(name, parts));

export const toLostFolders = (lostCounts: readonly LostCount[]): KeyPath[] =>
  lostCounts
    .map(({ name }) => parseCountedFolder(name))
    .filter((folder) => folder !== null)
    .map(toFolderKeyPath);

export const isKindInLostCounts = (lostCounts: readonly LostCount[], { kind }: { kind: LossKind }): boolean =>
  lostCounts.some(({ name }) => name === toCountName(kind));

/** The counts that have fallen far, and those of the snapshot before. */
export type CountFalls = { lostCounts: readonly LostCount[]; percent: number; before: LastingRecordCounts };

/** The falls that these records explain alone. */
export const selectFallsCausedByParts = (
  parts: readonly LostPart[],
  { lostCounts, percent, before }: CountFalls,
): LostCount[] =>
  lostCounts
    .filter((lost) =>
      isLargeFallWithoutPeers({ ...lost, usual: lost.left + countUnderName(lost.name, parts) }, percent),
    )
    .map((lost) => (lost.ofPeers === undefined ? { ...lost, usual: before[lost.name] ?? lost.usual } : lost));
