// The manifest of a revert lists every key that its folder has in the snapshot, so that the comparison afterwards needs
// no second pass over the archive.
import { z } from "zod";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { PartialRestoreFiles, PlanValueSink } from "../plan-files/files.ts";
import type { PlanFileRange } from "../plan-files/plan-item.ts";
import type { SelectedSnapshotData } from "../planning/plan-archive.ts";

/** Parsing more at once would stall the server. */
const keysPerPart = 5_000;

/** Each key's name with its version. null: it is a lock. */
const storedPart = defineStoredJson(
  "the plan of a revert",
  z.array(z.tuple([z.string(), z.string().nullable()])),
);

export const formatKeyVersion = (valueDigest: string, flags: string): string => `${valueDigest} ${flags}`;

/** @returns where the plan's file has its parts. */
export async function saveManifest(
  keys: SelectedSnapshotData["keys"],
  plan: PlanValueSink,
): Promise<PlanFileRange[]> {
  const entries = [...keys];
  const ranges: PlanFileRange[] = [];
  for (let from = 0; from < entries.length; from += keysPerPart) {
    const part = entries
      .slice(from, from + keysPerPart)
      .map(([name, { digest, value, isLock }]) => [
        name,
        isLock ? null : formatKeyVersion(digest, value.flags),
      ]);
    ranges.push(plan.add(Buffer.from(JSON.stringify(part))));
    await plan.flush();
  }
  return ranges;
}

export async function readManifest(
  files: PartialRestoreFiles,
  id: string,
  ranges: readonly PlanFileRange[],
): Promise<Map<string, string | null>> {
  const versions = new Map<string, string | null>();
  const values = await files.openValues(id);
  try {
    for (const range of ranges)
      for (const [name, version] of storedPart.read((await values.read(range)).toString()))
        versions.set(name, version);
    return versions;
  } finally {
    await values.close();
  }
}
