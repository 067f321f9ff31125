import { randomBytes } from "node:crypto";
import { z } from "zod";
import { backupPrefix } from "#core/backup/deletion/index.ts";
import { encryptedSuffix, type ListedObject } from "#core/engine/storage/index.ts";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";

// Backups of Snapkeep's own database in a destination:
// snapkeep-database/<time>-<random>-<installation>-<instance>/000000.tar.gz    the whole database
// snapkeep-database/<time>-<random>-<installation>-<instance>/000001.tar.gz    the blocks changed since then, and so on
// snapkeep-database/files/audit/…~<sum>                                        files that never change
// Encrypted ones end in .age. The series of earlier versions have no owner in their names, and no signatures.

/** Four pages: an audit entry changes single pages all over the database. */
export const blockBytes = 16 * 1024;
export const aboutName = "about.json";
export const changesName = "snapkeep.db.changes";
/** The last file in each part. */
export const signatureName = "signature";
export const filesPrefix = `${backupPrefix}files/`;

/** The first file in each part of a series. */
export const partDescription = z.object({
  format: z.literal(1),
  version: z.string(),
  at: z.string(),
  /** The last included audit entry. */
  lastEntry: z.number(),
  /** The size of the database after applying this part. */
  bytes: z.number(),
  /** The checksum over those of all blocks. */
  sum: z.string(),
  /** The numbers of the included blocks; null: the whole database. */
  blocks: z.array(z.number()).nullable(),
  /** Files beside the database, by their names in the data folder. `kit`: the recovery kit that opens the file. */
  files: z.array(
    z.object({ name: z.string(), sha256: z.string(), kit: z.string().regex(/^\w+$/).optional() }),
  ),
});
export type PartDescription = z.infer<typeof partDescription>;

/** A file beside the database. */
export type BackupFile = PartDescription["files"][number];

/** Eight characters each. A copy of a database has the same installation, but is another instance. */
export type SeriesOwner = { installation: string; instance: string };
export const formatSeriesOwner = ({ installation, instance }: SeriesOwner): string =>
  `${installation}-${instance}`;
export const shortenInstallationId = (id: string): string => id.slice(0, 8);

export const createSeriesId = (at: Date, owner: SeriesOwner): string =>
  `${at.toISOString().slice(0, 19).replaceAll(":", "-")}Z-${randomBytes(4).toString("hex")}-${formatSeriesOwner(owner)}`;
const getEncryptionSuffix = (isEncrypted: boolean): string => (isEncrypted ? encryptedSuffix : "");
export const toPartObjectName = (series: string, part: number, isEncrypted: boolean): string =>
  `${backupPrefix}${series}/${String(part).padStart(6, "0")}.tar.gz${getEncryptionSuffix(isEncrypted)}`;
export const toFileObjectName = ({ name, sha256, kit }: BackupFile, isEncrypted: boolean): string =>
  `${filesPrefix}${name}~${sha256.slice(0, 16)}${kit === undefined ? "" : `-${kit}`}${getEncryptionSuffix(isEncrypted)}`;

/**
 * Covers the position of a part, too, so that it isn't valid in another series.
 * @param sums the SHA-256 of the other files of the part, in their order.
 */
export const signBackupPart = (
  box: Pick<SecretBox, "sign">,
  { series, part }: { series: string; part: number },
  sums: ReadonlyMap<string, string>,
): string => box.sign("backup", JSON.stringify([series, part, [...sums]]));

const partPattern = new RegExp(`^${backupPrefix}([\\w-]+)/(\\d{6})\\.tar\\.gz(\\.age)?$`);
const idPattern = /^(\d{4}-\d\d-\d\dT\d\d)-(\d\d)-(\d\d)Z-\w{8}(?:-(\w{8})-(\w{8}))?$/;

export type BackupPart = ListedObject & { part: number };
export type BackupSeries = {
  id: string;
  /** null for a series whose name has no owner. */
  owner: SeriesOwner | null;
  /** By the clock of its owner. */
  begunAt: Date;
  isEncrypted: boolean;
  parts: BackupPart[];
  /** The time of its `findLastRestorablePart`. null: the first part is missing. */
  changedAt: Date | null;
};

/** The last part before a missing one: a restore gets this far. */
export const findLastRestorablePart = ({ parts }: BackupSeries): BackupPart | undefined =>
  parts.findLast(({ part }, at) => part === at);

/**
 * The series in a destination, newest first. Uses the destination's own times, because the clock of this host may have
 * been wrong.
 */
export function groupIntoSeries(listed: readonly ListedObject[]): BackupSeries[] {
  const seriesByKey = new Map<string, BackupSeries>();
  for (const object of listed) {
    const [, id, number, suffix] = partPattern.exec(object.name) ?? [];
    if (id === undefined) continue;
    const key = `${id}${suffix ?? ""}`;
    const series = seriesByKey.getOrInsertComputed(key, () => createEmptySeries(id, suffix !== undefined));
    series.parts.push({ ...object, part: Number(number) });
  }
  for (const series of seriesByKey.values()) {
    series.parts.sort((a, b) => a.part - b.part);
    series.changedAt = findLastRestorablePart(series)?.changedAt ?? null;
  }
  const toChangedMs = ({ changedAt }: BackupSeries): number => changedAt?.getTime() ?? 0;
  return [...seriesByKey.values()].sort((a, b) => toChangedMs(b) - toChangedMs(a) || (a.id < b.id ? 1 : -1));
}

function createEmptySeries(id: string, isEncrypted: boolean): BackupSeries {
  const [, hour, minute, second, installation, instance] = idPattern.exec(id) ?? [];
  const owner = installation === undefined || instance === undefined ? null : { installation, instance };
  const begunAt = new Date(Date.parse(`${hour}:${minute}:${second}Z`) || 0);
  return { id, owner, begunAt, isEncrypted, parts: [], changedAt: null };
}

const newestKept = 3;
const daysKept = 7;

/** Selects series to delete. The latest few stay, and the latest of each of the last days with a backup. */
export function selectOutdatedSeries(allSeries: readonly BackupSeries[]): BackupSeries[] {
  const toChangedDay = ({ changedAt }: BackupSeries) => changedAt?.toISOString().slice(0, 10);
  const days = [...new Set(allSeries.map(toChangedDay).filter((day) => day !== undefined))].slice(
    0,
    daysKept,
  );
  const lastOfDays = new Set(days.map((day) => allSeries.find((series) => toChangedDay(series) === day)));
  return allSeries.filter((series, at) => at >= newestKept && !lastOfDays.has(series));
}
