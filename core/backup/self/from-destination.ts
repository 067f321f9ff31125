import { parseCopyName, readMarker } from "#core/backup/destinations/index.ts";
import { toBackupSettingKey } from "#core/backup/destinations/names.ts";
import { writeSettingToCopy } from "#core/engine/db/index.ts";
import type { DriverConfig } from "#core/engine/storage/contract.ts";
import type { ListedObject } from "#core/engine/storage/index.ts";
import type { Env } from "#core/kernel/env.ts";
import { readNonConsulProxies } from "#core/kernel/network/proxies.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { databaseName, keyFileName } from "./backup-file-names.ts";
import { type ChosenBackup, prepareSeriesRestore, type SeriesChoice } from "./choose-series.ts";
import { restoreIntoDataFolder } from "./create-data-folder.ts";
import { findBackups } from "./find-backups.ts";
import type { ReplacedFiles } from "./move-aside.ts";
import { databaseRestoredKey, serializeRestoredNote } from "./restore-note.ts";

export type DestinationRestore = ChosenBackup & {
  dataFolder: string;
  hasKey: boolean;
  replaced: ReplacedFiles[];
  /** Snapshots that were copied there later. */
  laterCopies: number;
};

type Options = SeriesChoice & {
  env: Env;
  /** What the user's address can mean, in the order in which it is tried. */
  configs: readonly DriverConfig[];
};

/**
 * Creates a data folder from a backup in a destination. Archives stay there and are downloaded when needed.
 * @throws AppError with an explanation
 */
export async function restoreFromDestination(options: Options): Promise<DestinationRestore> {
  const { env, configs } = options;
  const contents = await findBackups(
    configs,
    createTargetPolicy(env.SNAPKEEP_PRIVATE_TARGETS, readNonConsulProxies(env)),
  );
  const { where } = contents;
  const chosen = await prepareSeriesRestore(contents, options);
  const marker = await readMarker(contents.opened);
  const { dataFolder, names, backup, replaced } = await restoreIntoDataFolder(
    { env, withArchives: false },
    async (newFiles) => {
      const restored = await chosen.restore(newFiles);
      const note = serializeRestoredNote({ from: where, at: restored.backup.at, withoutArchives: true });
      writeSettingToCopy(newFiles.temporaryPath(databaseName), databaseRestoredKey, note);
      // A backup is written before its own time is recorded, so the database has the time of the one before.
      if (marker !== null && marker !== "unreadable")
        writeSettingToCopy(
          newFiles.temporaryPath(databaseName),
          toBackupSettingKey(marker.destination),
          restored.backup.at,
        );
      return restored;
    },
  );
  const hiddenCopies = countLaterCopies([...contents.hidden.values()], new Date(backup.at));
  return {
    ...backup,
    lines: [
      ...contents.lines,
      ...backup.lines,
      ...(hiddenCopies === 0 ? [] : [describeHiddenCopies(hiddenCopies)]),
    ],
    dataFolder,
    replaced,
    hasKey: names.includes(keyFileName),
    laterCopies: countLaterCopies(contents.listed, new Date(backup.at)) - hiddenCopies,
  };
}

/** By the times in their names. */
const countLaterCopies = (listed: readonly ListedObject[], at: Date): number =>
  listed.filter(({ name }) => (parseCopyName(name)?.takenAt ?? at) > at).length;

const describeHiddenCopies = (count: number): string =>
  `Warning: the bucket has hidden versions of ${formatCountWithNoun(count, "snapshot")} that this backup doesn't know. Snapkeep only adds them to the history after you have removed their delete markers.`;
