// Connects the counts that make a loss large with the records that it lacks.
import type { KeyPath } from "#core/engine/archive/changes/index.ts";
import type { MissingPart } from "../contract.ts";
import type { LossKind } from "../names.ts";
import type { Lost } from "../rule.ts";
import { overlap, toFolder } from "./missing-parts.ts";

export const countOfParts = (parts: readonly { count: number }[]): number =>
  parts.reduce((sum, { count }) => sum + count, 0);

/** Under which name `countRecords` counts a record type. */
export function countedAs(kind: LossKind): string {
  if (kind.startsWith("acl-")) return "acl";
  if (kind === "config-entry" || kind === "intention") return "config";
  return kind === "kv" ? "keys" : `${kind}s`;
}

/** The folder whose keys are counted under a name, or null for other records. */
export const countedFolder = (name: string): string | null =>
  name === "keys" ? "" : (/^folder:(.*)$/s.exec(name)?.[1] ?? null);

/** The parts that are counted under a name. */
export function partsUnder(name: string, parts: readonly MissingPart[]): MissingPart[] {
  const folder = countedFolder(name);
  return parts.filter((part) =>
    folder === null ? countedAs(part.kind) === name : overlap(toFolder(folder), part.place),
  );
}

export const foldersOf = (lostCounts: readonly Lost[]): KeyPath[] =>
  lostCounts.flatMap(({ name }) => countedFolder(name) ?? []).map(toFolder);

export const isCountedIn = (lostCounts: readonly Lost[], { kind }: { kind: LossKind }): boolean =>
  lostCounts.some(({ name }) => name === countedAs(kind));
