import { existsSync } from "node:fs";
import { stat } from "node:fs/promises";
import path from "node:path";
import { isDatabaseFromNewerVersion, toKeyFilePath } from "#core/engine/db/index.ts";
import { addressingStyles, type DriverConfig } from "#core/engine/storage/contract.ts";
import { type AddressOptions, parseDestinationAddress } from "#core/engine/storage/index.ts";
import { type Env, readEnv } from "#core/kernel/env.ts";
import { formatFullMessage, isAppError } from "#core/kernel/errors.ts";
import { nullIfMissing } from "#core/kernel/files/missing-file.ts";
import {
  applySavedArchivesFolder,
  readCommandEnv,
  resolveArchivesFolder,
} from "#core/kernel/settings/archives-folder.ts";
import {
  formatByteSize,
  formatCountWithNoun,
  formatShortList,
  quoteForShell,
} from "#core/kernel/text/format-text.ts";
import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import {
  type BackupOptions,
  countUnlistedArchives,
  type DestinationRestore,
  resolveSqlitePath,
  restoreBackup,
  restoreFromDestination,
  writeBackup,
} from "#core/runtime/index.ts";
import { parseArgumentsWithFormat, parseChoiceFlag, requirePositionals } from "../arguments.ts";
import { backupCommand } from "../commands/host.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import { type CommandIo, writeResult } from "../io.ts";
import { readEnvOrThrowUsage } from "../sources/archive-file.ts";
import { readRecoveryKeys } from "../sources/recovery-key.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { parseBackupChoice } from "./backup-choice.ts";
import { findMigrationsFolder, withDatabase } from "./with-database.ts";

const rehearsalText =
  "This is a rehearsal: it runs no schedules, sends nothing, and only reads destinations and Consul. You can start it while production runs. To end it, stop it and delete its data folder.";

const newerBackupText =
  "This backup is from a newer version of Snapkeep, so this version can't open it. Install the newer version first.";

/** snapkeep backup FILE, snapkeep backup --restore FILE, snapkeep backup --restore DESTINATION */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, backupCommand.flags);
  const [file = ""] = requirePositionals(positionals, 1, 1, "one FILE");
  if (file === "-") throw new UsageError("backup can't use a pipe. Enter a file name.");
  const isRehearsal = values.rehearsal === true;
  if (isRehearsal && values.restore !== true) throw new UsageError("--rehearsal only works with --restore.");
  // Only --rehearsal makes a restore a rehearsal, whatever an earlier attempt has left in the data folder.
  const readRestoreEnv = () =>
    isRehearsal ? readEnv(undefined, true) : applySavedArchivesFolder(readEnv(undefined, false));
  const env = readEnvOrThrowUsage(values.restore === true ? readRestoreEnv : readCommandEnv);
  const onBytes = (bytes: number) => io.progress.add(file, bytes, null);
  const withArchives = values["without-archives"] !== true;
  const options = { env, file, withArchives, onBytes };
  const hasSecret = env.SNAPKEEP_SECRET !== undefined;
  try {
    const identities = readRecoveryKeys(values["recovery-key"]);
    const choice = parseBackupChoice(values);
    const style = values["addressing-style"];
    const addressingStyle =
      style === undefined ? undefined : parseChoiceFlag("addressing-style", style, addressingStyles, "auto");
    const addressOptions = { prefix: values.prefix, addressingStyle };
    const configs = values.restore === true ? await resolveDestinationConfigs(file, addressOptions) : [];
    assertAddressOptionsApply(addressOptions, configs[0]?.kind);
    if (configs.length === 0 && (choice.installation ?? choice.until) !== undefined)
      throw new UsageError("--installation and --at only work with --restore and a destination.");
    if (values.restore !== true) return await backUp(options, format, io);
    const restored =
      configs.length === 0
        ? await restoreBackup(options)
        : await restoreFromDestination({ env, configs, identities, onBytes, ...choice });
    const lines =
      "laterCopies" in restored
        ? describeDestinationRestore(restored)
        : describeRestoredBackup(restored, options);
    for (const { folder, names: movedNames } of restored.replaced)
      lines.push(
        escapeForTerminal(
          `Moved ${formatCountWithNoun(movedNames.length, "replaced file")} to ${folder}: ${formatShortList(movedNames, 10)}.`,
        ),
      );
    const isNewer = isDatabaseFromNewerVersion(resolveSqlitePath(env), findMigrationsFolder());
    lines.push(...(isNewer ? [newerBackupText] : await checkUnlistedArchives(env)));
    if (!restored.hasKey && !hasSecret) lines.push(describeBackupWithoutKey(restored.dataFolder));
    lines.push(isRehearsal ? rehearsalText : "Make sure that the old host is off. Then start Snapkeep.");
    io.progress.hide();
    await writeResult(io, format, restored, lines);
    return exitCodes.fine;
  } catch (error) {
    // The user of this command is allowed to see the storage provider's original error.
    if (isAppError(error)) throw new UsageError(formatFullMessage(error));
    throw error;
  }
}

async function checkUnlistedArchives(env: Env): Promise<string[]> {
  // The restore has succeeded, even if the archive folder can't be read.
  const count = await countUnlistedArchives(env).catch(() => null);
  if (count === 0) return [];
  const finding = count === null ? "may lack archives" : `lacks ${formatCountWithNoun(count, "archive")}`;
  const command = `snapkeep import ${escapeForTerminal(quoteForShell(resolveArchivesFolder(env)))}`;
  return [
    `The restored history ${finding} from the archive folder. Once Snapkeep has started, run: ${command}`,
  ];
}

/** The destinations that a URL or the path of a folder can mean. Empty for a backup file. */
async function resolveDestinationConfigs(name: string, options: AddressOptions): Promise<DriverConfig[]> {
  const configs = parseDestinationAddress(name, process.env, options);
  if (configs.length > 0 || !(await stat(name).catch(nullIfMissing))?.isDirectory()) return configs;
  return [{ kind: "folder", path: path.resolve(name) }];
}

function assertAddressOptionsApply(
  { prefix, addressingStyle }: AddressOptions,
  kind: DriverConfig["kind"] | undefined,
): void {
  if (prefix !== undefined && kind !== "s3" && kind !== "azure")
    throw new UsageError("--prefix only works with --restore and a bucket or container.");
  if (addressingStyle !== undefined && kind !== "s3")
    throw new UsageError("--addressing-style only works with --restore and a bucket.");
}

function describeDestinationRestore(restored: DestinationRestore): string[] {
  return [
    ...restored.lines.map((line) => escapeForTerminal(line)),
    `${escapeForTerminal(restored.dataFolder)}: restored the database as of ${formatUtcTimestamp(restored.at)}. Changes made later are lost.`,
    ...(restored.laterCopies === 0
      ? []
      : [
          `${formatCountWithNoun(restored.laterCopies, "snapshot")} in this destination ${restored.laterCopies === 1 ? "is" : "are"} newer than the database. Snapkeep adds newer snapshots to the history after its start.`,
        ]),
    "Archives stay in the destinations. Snapkeep downloads them when they are needed.",
  ];
}

async function backUp(options: BackupOptions, format: "text" | "json", io: CommandIo): Promise<ExitCode> {
  const written = await writeBackup(options);
  const lines = describeWrittenBackup(escapeForTerminal(written.file), written, options.withArchives);
  if (written.file !== options.file)
    lines.push(
      `${escapeForTerminal(options.file)} was not replaced, because it may have the missing archives.`,
    );
  try {
    const contents = `database and ${formatCountWithNoun(written.archives, "archive")}`;
    await withDatabase((local) => local.writeBackupAuditEntry(contents), { mayMigrate: false });
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    // The backup succeeded, which matters more: the database may already be damaged.
    lines.push(`Could not write the audit log entry. ${error.message}`);
  }
  io.progress.hide();
  await writeResult(io, format, written, lines);
  return written.missing > 0 ? exitCodes.found : exitCodes.fine;
}

type BackupResult = Awaited<ReturnType<typeof writeBackup>>;
type RestoreResult = Awaited<ReturnType<typeof restoreBackup>>;

function describeWrittenBackup(file: string, written: BackupResult, withArchives: boolean): string[] {
  const contents = withArchives
    ? `database and ${formatCountWithNoun(written.archives, "archive")}`
    : "database without archives";
  return [
    `${file}: ${contents}, ${formatByteSize(written.bytes)}. It contains secrets. Store it where only you can read it.`,
    ...(written.missing === 0
      ? []
      : [
          `It is incomplete: the archive folder is missing ${formatCountWithNoun(written.missing, "archive")}.`,
        ]),
    ...(written.remoteOnly === 0
      ? []
      : [
          `It doesn't include ${formatCountWithNoun(written.remoteOnly, "archive")} stored only in destinations.`,
        ]),
    ...(written.hasKey
      ? []
      : [
          "The instance key is not included, because it is set through SNAPKEEP_SECRET. Store it separately.",
        ]),
  ];
}

function describeRestoredBackup(restored: RestoreResult, { env, withArchives }: BackupOptions): string[] {
  return [
    `${escapeForTerminal(restored.dataFolder)}: restored database and ${formatCountWithNoun(restored.archives, "archive")}.`,
    ...((withArchives && restored.archives > 0) || env.isRehearsal
      ? []
      : [
          `Before the first start, make sure that the archives are in ${escapeForTerminal(resolveArchivesFolder(env))}.`,
        ]),
  ];
}

function describeBackupWithoutKey(dataFolder: string): string {
  const advice = existsSync(toKeyFilePath(dataFolder))
    ? "Snapkeep tries the secret.key in the data folder. If the backup was made with another key, set SNAPKEEP_SECRET to that key."
    : "Set SNAPKEEP_SECRET to its previous value.";
  return `The backup doesn't contain the instance key. ${advice}`;
}
