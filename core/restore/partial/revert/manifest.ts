// The manifest of a revert says what each of its keys is in the snapshot, so that the comparison afterwards needs
// no second pass over the archive.
import { z } from "zod";
import { isInFolders } from "#core/kernel/consul/key-folders.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { listWhollyRevertedFolders } from "../names.ts";
import type { PartialRestoreFiles, PlanValueSink } from "../plan-files/files.ts";
import type { PlanFileRange } from "../plan-files/plan-item.ts";
import type { SelectedSnapshotData } from "../planning/plan-archive.ts";
import { parseSelections, parseStoredPlanFacts } from "../rows.ts";
import { textToLatin1 } from "../selection/selection.ts";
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
  function toEntry(name: string): [string, string | null] {
    const key = keys.get(name);
    if (key === undefined) return [name, absentVersion];
    return [name, key.isLock ? null : formatKeyVersion(key.digest, key.flags)];
  }
  const names = [...reverted, ...held, ...locks.filter((name) => keys.has(name))];
  const ranges: PlanFileRange[] = [];
  for (let from = 0; from < names.length; from += keysPerPart) {
    const part = names.slice(from, from + keysPerPart).map(toEntry);
    ranges.push(plan.add(Buffer.from(JSON.stringify(part))));
    await plan.flush();
  }
  return ranges;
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
  const prefixes = listWhollyRevertedFolders(parseSelections(plan)).map(textToLatin1);
  function findVersion(name: string): string | null {
    const version = versions.get(name);
    if (version !== undefined) return version;
    return isInFolders(name, prefixes) ? absentVersion : null;
  }
  return { versions, findVersion };
}
