import { AppError, isAppError } from "#core/kernel/errors.ts";
import { createSealedPlace, type Listed, type RemovablePlace } from "#core/storage/index.ts";
import { anchorsName, databaseName, keyName } from "./held.ts";
import type { Landing } from "./land.ts";
import { readSeries, reasonOf, utc } from "./read-series.ts";
import { changesName, seriesIn } from "./series.ts";

/** What the user says about the backup to restore. */
export type SeriesChoice = {
  /** The keys from the recovery kit, for encrypted backups. */
  identities: readonly string[];
  onBytes: (bytes: number) => void;
};

export type ChosenBackup = {
  /** The time of the database's last included change. */
  at: string;
  /** The backups in the destination, newest first. */
  found: readonly { changedAt: Date }[];
  /** Unreadable parts. An older backup was used instead, or a file is missing. */
  faults: readonly string[];
};

/**
 * Finds the backups in a destination. `restore` writes the latest complete one.
 * @throws AppError with an explanation if none can be used.
 */
export async function chooseSeries(
  { opened, listed, where }: { opened: RemovablePlace; listed: readonly Listed[]; where: string },
  { identities, onBytes }: SeriesChoice,
) {
  const place = createSealedPlace(opened, { recipients: [], identities });
  const found = seriesIn(listed);
  if (found.length === 0)
    throw new AppError({
      code: "not_found",
      userMessage: `${where} has no backup of Snapkeep's database. Check the folder or prefix: it must be the one of the destination.`,
    });
  if (identities.length === 0 && found.every(({ isSealed }) => isSealed))
    throw new AppError({
      code: "invalid_input",
      userMessage: `The backups in ${where} are encrypted. Put the key of the recovery kit into a file and add --recovery-key FILE.`,
    });
  return {
    async restore(landing: Landing): Promise<{ names: string[]; backup: ChosenBackup }> {
      const faults: string[] = [];
      for (const series of found) {
        if (series.isSealed && identities.length === 0) continue;
        try {
          const { names, about } = await readSeries({ place, series, landing, faults, onBytes });
          return { names, backup: { at: about.at, found, faults } };
        } catch (error) {
          if (isAppError(error) && ["storage_full", "storage_failed"].includes(error.code)) throw error;
          faults.push(`The backup of ${utc(series.changedAt)} is damaged: ${reasonOf(error)}`);
          for (const name of [databaseName, changesName, anchorsName, keyName]) await landing.drop(name);
        }
      }
      throw new AppError({
        code: "invalid_input",
        userMessage: `No backup in ${where} is whole. ${faults.join(" ")}`,
      });
    },
  };
}
