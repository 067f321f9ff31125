import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { Readable } from "node:stream";
import { examineDatabaseCopy } from "#core/engine/db/index.ts";
import { isAppError, toErrorMessage } from "#core/kernel/errors.ts";
import { isOutOfSpace } from "#core/kernel/files/out-of-space.ts";
import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { anchorsName, databaseName, isAllowedBackupName, keyFileName } from "./backup-file-names.ts";
import { isSentToDestinations } from "./backup-files.ts";
import { applyPart, type ReadPart, type SeriesReading } from "./read-part.ts";
import { blockBytes, changesName, type PartDescription, toFileObjectName } from "./series.ts";

type AppliedParts = ReadPart & { count: number; fault: string | null };
export type ReadDatabase = ReadPart & { installation: string | null; faults: string[] };

/**
 * Writes the latest undamaged database of a series.
 * @returns null if the series begins after the chosen time. @throws if not even its first part is usable.
 */
export async function restoreSeriesDatabase(reading: SeriesReading): Promise<ReadDatabase | null> {
  const appliedParts = await applyParts(reading, reading.series.parts.length);
  if (appliedParts === null) return null;
  const { damage, installation } = await checkDatabaseForDamage(reading, appliedParts.about);
  if (damage === null)
    return { ...appliedParts, installation, faults: appliedParts.fault === null ? [] : [appliedParts.fault] };
  // A stored series can end in parts of a damaged database. Damage stays, so the last whole part is found by halving.
  let goodCount = 0;
  let badCount = appliedParts.count;
  while (badCount - goodCount > 1) {
    const count = Math.floor((goodCount + badCount) / 2);
    const earlierParts = await applyParts(reading, count);
    if (earlierParts !== null && (await checkDatabaseForDamage(reading, earlierParts.about)).damage === null)
      goodCount = count;
    else badCount = count;
  }
  const undamagedParts = goodCount === 0 ? null : await applyParts(reading, goodCount);
  const examination =
    undamagedParts === null ? null : await checkDatabaseForDamage(reading, undamagedParts.about);
  if (undamagedParts === null || examination?.damage !== null)
    throw new Error(`its database is damaged (${damage})`);
  const fault = `The database was damaged after ${formatUtcTimestamp(new Date(undamagedParts.about.at))} (${damage}).`;
  return { ...undamagedParts, installation: examination.installation, faults: [fault] };
}

/** Applies the first parts, up to an unreadable one. */
async function applyParts(reading: SeriesReading, partsMax: number): Promise<AppliedParts | null> {
  for (const name of [databaseName, changesName]) await reading.newFiles.drop(name);
  let last: AppliedParts | null = null;
  for (const [at, part] of reading.series.parts.slice(0, partsMax).entries()) {
    try {
      if (part.part !== at) throw new Error(`part ${at} is missing`);
      const read = await applyPart(reading, part);
      if (read === null) break;
      last = { ...read, count: at + 1, fault: null };
    } catch (error) {
      if (last === null || isDiskFull(error)) throw error;
      // Earlier parts are complete, and later ones depend on this one.
      const fault = `Changes after ${formatUtcTimestamp(new Date(last.about.at))} couldn't be read: ${describeRestoreError(error)}`;
      return { ...last, fault };
    }
  }
  return last;
}

async function checkDatabaseForDamage(
  { newFiles }: SeriesReading,
  about: PartDescription,
): Promise<ReturnType<typeof examineDatabaseCopy>> {
  const file = newFiles.temporaryPath(databaseName);
  const sumOfSums = createHash("sha256");
  for await (const block of createReadStream(file, { highWaterMark: blockBytes }))
    sumOfSums.update(
      createHash("sha256")
        .update(block as Buffer)
        .digest(),
    );
  if (sumOfSums.digest("hex") === about.sum) return examineDatabaseCopy(file);
  return { damage: "it doesn't match its checksum", installation: null };
}

/** Writes the files beside a database. @returns their names, and what is wrong with the others. */
export async function restoreSeriesFiles(
  { driver, series, newFiles }: SeriesReading,
  { about, beside }: ReadPart,
) {
  const names: string[] = [];
  const faults: string[] = [];
  for (const name of [anchorsName, keyFileName]) {
    const content = beside.get(name);
    if (content === undefined) continue;
    await newFiles.write(name, Readable.from([content]));
    names.push(name);
  }
  for (const file of about.files.filter(
    ({ name }) => isAllowedBackupName(name) && isSentToDestinations(name),
  )) {
    const source = await driver.open(toFileObjectName(file, series.isEncrypted));
    const ignoreUnlessDiskFull = (error: unknown): string => {
      if (isDiskFull(error)) throw error;
      return "";
    };
    const sum = source === null ? null : await newFiles.write(file.name, source).catch(ignoreUnlessDiskFull);
    if (sum === file.sha256) names.push(file.name);
    else {
      faults.push(`${file.name} is ${sum === null ? "missing" : "damaged"}.`);
      await newFiles.drop(file.name);
    }
  }
  return { names, faults };
}

/** A full disk ends the restore, because an older backup wouldn't fit either. */
export const isDiskFull = (error: unknown): boolean =>
  isOutOfSpace(error) || isAppError(error, "storage_full");

export const describeRestoreError = (error: unknown): string =>
  isAppError(error) ? error.userMessage : `${toErrorMessage(error)}.`;
