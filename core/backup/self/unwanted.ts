import { backupPrefix } from "#core/backup/deletion/index.ts";
import { encryptedSuffix, type ListedObject } from "#core/engine/storage/index.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { containsConsulValues, isAuditFileName, isSentToDestinations } from "./backup-files.ts";
import {
  type BackupFile,
  type BackupSeries,
  filesPrefix,
  groupIntoSeries,
  selectOutdatedSeries,
} from "./series.ts";

/** Files that were deleted here may be needed to restore an older series. */
const deletedFilesKeptMs = 30 * dayMs;

/** What a destination should have. */
export type ExpectedBackupContents = {
  isOwn: (series: BackupSeries) => boolean;
  /** `nothing`: an administrator has decided that the destination doesn't get the database. */
  gets: "plain" | "encrypted" | "nothing";
  getsValues: boolean;
  /** The series that is being written, if its first part is there. */
  current: string | null;
  /** The files beside the database, and the objects that the current series needs. */
  local: readonly BackupFile[];
  needed: ReadonlySet<string>;
  nowMs: number;
};

/** The objects of database backups to delete from a destination. */
export function selectUnwantedObjects(
  listed: readonly ListedObject[],
  expected: ExpectedBackupContents,
): string[] {
  const { gets, current, isOwn } = expected;
  // Unencrypted backups go only after an encrypted one has replaced them.
  const mustRemoveAllOfKind = (isEncrypted: boolean): boolean =>
    gets === "nothing" || (gets === "encrypted" && !isEncrypted && current !== null);
  const allSeries = groupIntoSeries(listed);
  const ownSeries = allSeries.filter(isOwn);
  const outdated = selectOutdatedSeries(ownSeries);
  const seriesToDelete = ownSeries.filter(
    (series) =>
      series.id !== current && (mustRemoveAllOfKind(series.isEncrypted) || outdated.includes(series)),
  );
  const remainingSeries = allSeries.filter((series) => !seriesToDelete.includes(series));
  const context = {
    mustRemoveAllOfKind,
    remainingSeries,
    isShared: ownSeries.length < allSeries.length,
  };
  return listed
    .filter((object) =>
      object.name.startsWith(filesPrefix)
        ? isUnwantedFile(object, expected, context)
        : seriesToDelete.some(({ id }) => object.name.startsWith(`${backupPrefix}${id}/`)),
    )
    .map(({ name }) => name);
}

type SeriesContext = {
  mustRemoveAllOfKind: (isEncrypted: boolean) => boolean;
  remainingSeries: readonly BackupSeries[];
  isShared: boolean;
};
const withoutExtension = (name: string): string => name.replace(/\..*$/, "");

/** The series of all owners share one folder of files. */
function isUnwantedFile(
  object: ListedObject,
  expected: ExpectedBackupContents,
  { mustRemoveAllOfKind, remainingSeries, isShared }: SeriesContext,
): boolean {
  const [, name, sum] = /^(.+)~([0-9a-f]{16})/.exec(object.name.slice(filesPrefix.length)) ?? [];
  if (name === undefined || sum === undefined) return false;
  if (!isSentToDestinations(name)) return name.startsWith("restores/checks/");
  // The list of a partial restore's items stays on this host after its values have expired.
  const relatedFiles = expected.local.filter(
    (file) => withoutExtension(file.name) === withoutExtension(name),
  );
  if (isShared && relatedFiles.length === 0) return false;
  const isEncrypted = object.name.includes(encryptedSuffix);
  if (containsConsulValues(name) && !(isEncrypted && expected.getsValues)) return true;
  const isReplaced =
    mustRemoveAllOfKind(isEncrypted) && !remainingSeries.some((series) => series.isEncrypted === isEncrypted);
  // The audit log is kept for good, so its last copy stays.
  if (isAuditFileName(name)) return isReplaced && relatedFiles.some(({ sha256 }) => sha256.startsWith(sum));
  return (
    isReplaced ||
    (!expected.needed.has(object.name) && expected.nowMs - object.changedAt.getTime() > deletedFilesKeptMs)
  );
}
