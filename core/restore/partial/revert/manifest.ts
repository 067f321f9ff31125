// The manifest of a revert says what each of its keys is in the snapshot, so that the comparison afterwards needs
// no second pass over the archive. Other restores get one when a revert is compared with them.

import { z } from "zod";
import { splitIntoBatches } from "#core/kernel/collections/split-into-batches.ts";
import { isInFolders } from "#core/kernel/consul/key-folders.ts";
import { nullIfNotFound } from "#core/kernel/errors.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { listWhollyRevertedFolders } from "../names.ts";
import type { PartialRestoreFiles, PlanValueSink } from "../plan-files/files.ts";
import type { PlanFileRange } from "../plan-files/plan-item.ts";
import { loadPlanResults } from "../plan-files/results.ts";
import type { PlanArchive } from "../planning/indexed-keys.ts";
import {
  hashPlanValue,
  readSelectedSnapshotData,
  type SelectedSnapshotData,
  type SnapshotKeyToRestore,
} from "../planning/plan-archive.ts";
import { parseSelections, parseStoredPlanFacts } from "../rows.ts";
import { keyToLatin1, textToLatin1, toPlanChoice } from "../selection/selection.ts";
import type { PartialRestoreRecord } from "../store.ts";
import type { RevertScope } from "./scope.ts";

/** Parsing more at once would stall the server. */
const keysPerPart = 5_000;

/** Each key's name with its version. null: it is a lock. */
const storedPart = defineStoredJson(
  "the plan of a revert",
  z.array(z.tuple([z.string(), z.string().nullable()])),
);

export const formatKeyVersion = (valueDigest: string, flags: string): string => `${valueDigest} ${flags}`;

/** The version of a key that doesn't exist. */
export const absentVersion = "absent";
/** The version of a key whose restored value can't be read any more. */
export const unknownVersion = "unknown";

function toSnapshotVersion(key: SnapshotKeyToRestore | undefined): string | null {
  if (key === undefined) return absentVersion;
  return key.isLock ? null : formatKeyVersion(key.digest, key.flags);
}

export type RevertManifest = {
  /** By name. null: the key is a lock in the snapshot. */
  versions: ReadonlyMap<string, string | null>;
  /** @returns null if the revert says nothing about the key. */
  findVersion: (name: string) => string | null;
};

/** @returns where the plan's file has its parts. */
export async function saveManifest(
  { reverted, held, locks }: RevertScope,
  keys: SelectedSnapshotData["keys"],
  plan: PlanValueSink,
): Promise<PlanFileRange[]> {
  const names = [...reverted, ...held, ...locks.filter((name) => keys.has(name))];
  const ranges: PlanFileRange[] = [];
  for (const batch of splitIntoBatches(names, keysPerPart)) {
    const part = batch.map((name) => [name, toSnapshotVersion(keys.get(name))]);
    ranges.push(plan.add(Buffer.from(JSON.stringify(part))));
    await plan.flush();
  }
  return ranges;
}

/** @param otherVersion that of all other keys in these folders. */
function toManifest(
  versions: RevertManifest["versions"],
  folders: readonly string[],
  otherVersion = absentVersion,
): RevertManifest {
  const prefixes = folders.map(textToLatin1);
  function findVersion(name: string): string | null {
    const version = versions.get(name);
    if (version !== undefined) return version;
    return isInFolders(name, prefixes) ? otherVersion : null;
  }
  return { versions, findVersion };
}

export const toUnknownManifest = (folders: readonly string[]): RevertManifest =>
  toManifest(new Map(), folders, unknownVersion);

/** The folders that a revert puts back with all their keys. */
export function listComparedFolders(plan: PartialRestoreRecord): string[] {
  const skippedFolders = parseStoredPlanFacts(plan).revert?.skippedFolders ?? [];
  return listWhollyRevertedFolders(parseSelections(plan)).filter(
    (folder) => !skippedFolders.includes(folder),
  );
}

export async function readManifest(
  files: PartialRestoreFiles,
  plan: PartialRestoreRecord,
): Promise<RevertManifest> {
  const versions = new Map<string, string | null>();
  await using values = await files.openValues(plan.id);
  for (const range of parseStoredPlanFacts(plan).revert?.manifestAt ?? [])
    for (const [name, version] of storedPart.read((await values.read(range)).toString()))
      versions.set(name, version);
  return toManifest(versions, listComparedFolders(plan));
}

/** What a full restore of an archive puts into these folders. */
export async function readArchivedManifest(
  source: PlanArchive,
  folders: readonly string[],
  signal: AbortSignal,
): Promise<RevertManifest> {
  const choice = toPlanChoice(folders.map((prefix) => ({ prefix })));
  const { keys } = await readSelectedSnapshotData(source, choice, signal);
  return toManifest(new Map([...keys].map(([name, key]) => [name, toSnapshotVersion(key)])), folders);
}

/** What a partial restore has written or deleted in these folders, or may have. */
export async function readWrittenManifest(
  files: PartialRestoreFiles,
  id: string,
  folders: readonly string[],
): Promise<RevertManifest> {
  const prefixes = folders.map(textToLatin1);
  const versions = new Map<string, string>();
  const { byItem, open } = await loadPlanResults(files, id);
  await using values = await files.openValues(id).catch(nullIfNotFound);
  for await (const { n, kind, id: keyId, want } of files.readItems(id)) {
    const name = keyToLatin1(Buffer.from(keyId, "base64url"));
    const result = open.includes(n) ? "unknown" : byItem.get(n)?.result;
    const isWritten = result === "applied" || result === "matched" || result === "unknown";
    if (kind !== "kv" || !isWritten || !isInFolders(name, prefixes)) continue;
    if (want === null) versions.set(name, absentVersion);
    else if (values === null) versions.set(name, unknownVersion);
    else versions.set(name, formatKeyVersion(hashPlanValue(await values.read(want.at)), want.flags));
  }
  return toManifest(versions, []);
}
