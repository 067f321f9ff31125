import { readMarker } from "#core/backup/destinations/index.ts";
import { createEncryptingDriver } from "#core/engine/storage/index.ts";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import type { Env } from "#core/kernel/env.ts";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { databaseName } from "./backup-file-names.ts";
import {
  type BackupCriteria,
  describeOtherOwners,
  describeUnsignedBackup,
  formatSeriesTimes,
  selectCandidateSeries,
} from "./candidates.ts";
import type { NewFiles } from "./create-data-folder.ts";
import type { DestinationContents } from "./deleted-objects.ts";
import { BadSignatureError, type SeriesReading } from "./read-part.ts";
import {
  describeRestoreError,
  isDiskFull,
  type ReadDatabase,
  restoreSeriesDatabase,
  restoreSeriesFiles,
} from "./read-series.ts";
import { sortSeriesForRestore } from "./restore-order.ts";
import { type BackupSeries, changesName, groupIntoSeries, shortenInstallationId } from "./series.ts";

/** What the user says about the backup to restore. */
export type SeriesChoice = {
  env: Env;
  /** The keys from the recovery kit, for encrypted backups. */
  identities: readonly string[];
  /** An installation, or one of its instances. Required if several installations have backups there. */
  installation?: string;
  /** The latest backup up to this time is restored. */
  until?: Date;
  onBytes: (bytes: number) => void;
};

export type ChosenBackup = {
  /** The time of the database's last included change. */
  at: string;
  /** For the user: the backups in the destination, why later ones weren't used, missing files, and warnings. */
  lines: readonly string[];
};

const createInvalidInputError = (userMessage: string): AppError => new AppError("invalid_input", userMessage);

/**
 * Chooses among the backups in a destination. `restore` writes the latest whole one that matches the choice.
 * @throws AppError with an explanation if none can be used.
 */
export async function prepareSeriesRestore(
  { opened, listed, hidden, hiddenFault, where }: DestinationContents & { where: string },
  { env, identities, installation, until, onBytes }: SeriesChoice,
) {
  const driver = createEncryptingDriver(opened, { recipients: [], identities });
  const byFileTime = groupIntoSeries(listed);
  const allSeries = await sortSeriesForRestore(byFileTime, driver);
  if (installation === undefined) assertOneInstallation(allSeries, where);
  const marker = await readMarker(opened);
  const secret = env.SNAPKEEP_KEY_LOST === true ? undefined : env.SNAPKEEP_SECRET;
  const key = secret === undefined ? null : createSecretBox(secret);
  const criteria: BackupCriteria = {
    holder: marker === null || marker === "unreadable" ? null : shortenInstallationId(marker.installation),
    installation: installation ?? null,
    until: until ?? null,
    hasKit: identities.length > 0,
    hasKey: key !== null,
  };
  const {
    candidates,
    wanted: wantedInstallation,
    describeSkippedNewerBackups,
  } = selectCandidateSeries(allSeries, criteria);
  const faults: string[] = [];
  let otherKitCount = 0;
  const createNoUsableBackupError = (): AppError => {
    if (otherKitCount > 0 && otherKitCount === faults.length)
      return createInvalidInputError(
        `This recovery kit doesn't fit the backups in ${where}. Use the kit of this destination. If its keys were changed, put the keys of all its kits into the file.`,
      );
    const installationText = wantedInstallation === null ? "" : ` of installation ${wantedInstallation}`;
    const timeText = until === undefined ? "" : ` up to ${formatUtcTimestamp(until)}`;
    const title =
      faults.length > 0
        ? `No backup${installationText} in ${where} is complete.`
        : `${where} has no backup${installationText}${timeText}.`;
    return createInvalidInputError(
      [title, ...faults, ...describeSkippedNewerBackups(null), ...describeOtherOwners(allSeries, null)].join(
        " ",
      ),
    );
  };
  if (candidates.length === 0) throw createNoUsableBackupError();

  /** @returns null if the series can't be used. */
  async function tryRestoreDatabase(reading: SeriesReading): Promise<ReadDatabase | null> {
    const { series } = reading;
    if (series.isEncrypted && !criteria.hasKit) throw createKitRequiredError(where, faults, candidates);
    const name = `The ${formatSeriesTimes([series])} backup`;
    try {
      const read = await restoreSeriesDatabase(reading);
      const backupInstallation = read?.installation == null ? null : shortenInstallationId(read.installation);
      if (
        backupInstallation === null ||
        wantedInstallation === null ||
        wantedInstallation.startsWith(backupInstallation)
      )
        return read;
      faults.push(
        `${name} is from another installation. To restore it, add --installation ${backupInstallation}.`,
      );
    } catch (error) {
      if (isDiskFull(error) || isAppError(error, "storage_failed")) throw error;
      if (isAppError(error) && error.reason === "no_matching_key") otherKitCount += 1;
      faults.push(
        `${name} ${error instanceof BadSignatureError ? otherKeyText : `can't be used: ${describeRestoreError(error)}`}`,
      );
    }
    return null;
  }

  return {
    async restore(newFiles: NewFiles): Promise<{ names: string[]; backup: ChosenBackup }> {
      for (const series of candidates) {
        // The recovery kit authenticates an encrypted series.
        const signatureKey = series.isEncrypted || series.owner === null ? null : key;
        const reading = { driver, series, newFiles, onBytes, key: signatureKey, until: criteria.until };
        const read = await tryRestoreDatabase(reading);
        await newFiles.drop(changesName);
        if (read === null) {
          await newFiles.drop(databaseName);
          continue;
        }
        const files = await restoreSeriesFiles(reading, read);
        const lines = [
          describeFoundBackups(allSeries, series, new Date(read.about.at), !byFileTime.includes(series)),
          ...describeSkippedNewerBackup(
            series,
            candidates,
            selectCandidateSeries(byFileTime, criteria).candidates,
          ),
          ...describeOtherOwners(allSeries, series),
          ...describeSkippedNewerBackups(series),
          ...faults,
          ...read.faults,
          ...files.faults,
          ...(series.parts.some(({ name }) => hidden.has(name)) ? [wasHiddenText] : []),
          ...(hiddenFault === null ? [] : [hiddenFault]),
          ...describeUnsignedBackup(series, criteria),
        ];
        return { names: [databaseName, ...files.names], backup: { at: read.about.at, lines } };
      }
      throw createNoUsableBackupError();
    },
  };
}

/** The last one to write can be a new, empty installation, so only the user knows which one is meant. */
function assertOneInstallation(allSeries: readonly BackupSeries[], where: string): void {
  const installations = new Set(
    allSeries.map(({ owner }) => owner?.installation).filter((id) => id !== undefined),
  );
  if (installations.size > 1)
    throw createInvalidInputError(
      [`Several installations have written to ${where}.`, ...describeOtherOwners(allSeries, null)].join(" "),
    );
}

const wasHiddenText =
  "This backup had been deleted, so Snapkeep read it from the hidden versions of the bucket.";
const otherKeyText =
  "isn't signed with the key in SNAPKEEP_SECRET: it was changed, or needs another key. If the key was rotated, set the key that was in use then. If it is lost, also set SNAPKEEP_KEY_LOST=true.";

const isSameOwner = ({ owner }: BackupSeries, other: BackupSeries): boolean =>
  owner === null || owner.instance === other.owner?.instance;

/** A wrong clock, or a copy that didn't preserve the times of its files, gives one backup two different times. */
function describeFoundBackups(
  allSeries: readonly BackupSeries[],
  restored: BackupSeries,
  restoredAt: Date,
  isRedated: boolean,
): string {
  const backupList = `Backups found: ${formatSeriesTimes(allSeries.filter((series) => isSameOwner(series, restored)))}.`;
  if (formatSeriesTimes([restored]) === formatUtcTimestamp(restoredAt)) return backupList;
  const times = isRedated
    ? "the time inside each backup, or its file's time if that is earlier or the file is unreadable"
    : "when their files were last modified";
  return `${backupList} The list shows ${times}. The restored database is from the ${formatSeriesTimes([restored])} backup. Its own time and --at use the clock of the Snapkeep host that wrote it.`;
}

/** Names the backup that the files' times would have chosen. It is the latest one if its clock was behind all the time. */
function describeSkippedNewerBackup(
  restored: BackupSeries,
  candidates: readonly BackupSeries[],
  byFileTime: readonly BackupSeries[],
): string[] {
  const remaining = candidates.slice(candidates.indexOf(restored));
  const [first = restored] = byFileTime.flatMap(({ id }) => remaining.filter((series) => series.id === id));
  if (first === restored) return [];
  const time = formatSeriesTimes([first]);
  return [
    `The ${time} backup was passed over: its files were modified later, but the time inside it is earlier. That is normal in a copied destination. If the Snapkeep host's clock was behind instead, restore again with --at "${time}".`,
  ];
}

function createKitRequiredError(
  where: string,
  faults: readonly string[],
  candidates: readonly BackupSeries[],
): AppError {
  const unencryptedSeries = candidates.filter(({ isEncrypted }) => !isEncrypted);
  const older = `To restore an older backup that isn't encrypted, add --at with its time: ${formatSeriesTimes(unencryptedSeries)}.`;
  const title = `The latest backups in ${where} are encrypted. Put the key of the recovery kit into a file and add --recovery-key FILE.`;
  return createInvalidInputError(
    [...faults, title, ...(unencryptedSeries.length > 0 ? [older] : [])].join(" "),
  );
}
