import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { describeMixedPartitions, exportKeys, findKvImportFault } from "#core/engine/archive/index.ts";
import { AppError, createConflictError } from "#core/kernel/errors.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { recordArchiveDamage } from "./archive-contents.ts";

const namedMax = 20;

/** Exports one folder of a snapshot for `consul kv import`: with all of its keys, or not at all. */
export function createFolderExport(
  snapshots: Pick<SnapshotService, "openIntact" | "recheckArchive">,
  loadIndex: (id: string) => Promise<ContentsIndex>,
) {
  /** @throws AppError `not_found` or `archive_invalid` */
  async function findFolder(id: string, path: string) {
    const archive = await snapshots.openIntact(id, "exported");
    const { kv } = await loadIndex(id);
    // Consul ignores a slash at the start, but a transaction can write keys that have one. Those are another folder.
    for (const folder of new Set([path, path.replace(/^\/(?=.)/, "")])) {
      const { keys } = await kv.readTotals(folder);
      if (keys > 0) return { archive, kv, folder, keys };
    }
    const userMessage = `This snapshot has no keys in the folder ${quoteName(path)}.`;
    throw new AppError("not_found", userMessage);
  }

  return {
    /** Reads only the index. @throws AppError `conflict` if the export would leave out keys, or mix partitions */
    async assertExportable(id: string, path: string): Promise<void> {
      const { kv, folder, keys } = await findFolder(id, path);
      const faultTexts: string[] = [];
      const partitions = new Set<string>();
      let leftOutCount = 0;
      let remaining = keys;
      for await (const entries of kv.scan(folder)) {
        for (const entry of entries.slice(0, remaining)) {
          partitions.add(entry.partition);
          const fault = findKvImportFault(entry);
          if (fault !== null && leftOutCount++ < namedMax)
            faultTexts.push(describeKeyFault(Buffer.from(entry.key).toString("utf8"), fault));
        }
        remaining -= entries.length;
        if (remaining <= 0) break;
      }
      const mixedPartitionsText = describeMixedPartitions(partitions);
      if (mixedPartitionsText !== null)
        throw createConflictError(
          `The folder ${quoteName(folder)} ${mixedPartitionsText}. Use snapkeep browse --export, and split its output by the field "partition".`,
        );
      if (leftOutCount > 0) throw createIncompleteExportError(folder, faultTexts, leftOutCount);
    },

    /** `pieces` throws before the end of the JSON if the archive is damaged, or if a key would be left out. */
    async exportFolder(id: string, path: string) {
      const { archive, folder, keys } = await findFolder(id, path);
      async function* streamExport(): AsyncGenerator<string> {
        yield* exportKeys(await archive.open(), folder, {
          // The index has only the start of a very long name.
          onKey(key, fault) {
            if (fault !== null) throw createIncompleteExportError(folder, [describeKeyFault(key, fault)], 1);
          },
          async onReport({ ok, findings, digests }) {
            if (ok && digests.archiveSha256 === archive.sha256) return true;
            const recheck = (): Promise<void> => snapshots.recheckArchive(id);
            throw await recordArchiveDamage({ recheck }, findings[0]?.text ?? "It has another checksum.");
          },
        });
      }
      return { folder, keys, pieces: streamExport() };
    },
  };
}

const quoteName = (name: string): string => toShortPrintableLine(JSON.stringify(name), 120);
const describeKeyFault = (key: string, fault: string): string => `${quoteName(key)} (${fault})`;

function createIncompleteExportError(folder: string, faultTexts: readonly string[], count: number): AppError {
  const more = count > faultTexts.length ? ` and ${formatCount(count - faultTexts.length)} more` : "";
  return createConflictError(
    `The folder ${quoteName(folder)} has ${formatCountWithNoun(count, "key")} that consul kv import can't write: ${faultTexts.join(", ")}${more}. Download a folder without such keys, or use a partial restore.`,
  );
}
