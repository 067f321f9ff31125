import { findVaultPaths } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { parseVaultStoragePath } from "#core/engine/archive/index.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { toKindAndIdentity } from "#core/restore/partial/index.ts";
import { createFolderGrouper } from "./folders.ts";
import { decodeDifferenceKey, toRestorableKind } from "./left-out.ts";
import { createRecordSurvey } from "./record-facts.ts";

export type DifferenceSurvey = Awaited<ReturnType<typeof surveyDifferences>>;

/**
 * The first pass over the differences finds their folders, names and owners.
 * @param index that of side A. The index of a live side B is only created if it has records that differ.
 */
export async function surveyDifferences(
  lines: AsyncIterable<DifferenceLine>,
  index: ContentsIndex,
  openB: () => Promise<ContentsIndex>,
) {
  const folders = createFolderGrouper();
  const vaults = await findVaultPaths(index);
  const records = createRecordSurvey(async () => index, openB);
  /** A record that came back with a new ID is among these. */
  const added = new Map<string, DifferenceLine["after"]>();
  for await (const line of lines) {
    if (line.kind === "kv") {
      const key = decodeDifferenceKey(line);
      folders.registerKeyFolders(key);
      const vault = parseVaultStoragePath(key);
      if (vault !== null) vaults.add(vault);
    } else {
      records.add(line.kind, line.id, line.change);
      if (line.change === "added" && toRestorableKind(line) !== undefined)
        added.set(toKindAndIdentity(line.kind, line.id), line.after);
    }
  }
  return { folders, added, vaults: [...vaults], records: await records.read() };
}
