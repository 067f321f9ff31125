import { readEnv } from "#core/kernel/env.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { moveDatabaseToPostgresql } from "#core/runtime/index.ts";
import { parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { recordsCommand } from "../commands/host.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import { type CommandIo, writeResult } from "../io.ts";
import { readEnvOrThrowUsage } from "../sources/archive-file.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { findMigrationsFolder } from "./with-database.ts";

/** snapkeep records --to postgresql://… */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, recordsCommand.flags);
  requirePositionals(positionals, 0, 0, "no names");
  const { to } = values;
  if (to === undefined || !/^postgres(ql)?:\/\//.test(to))
    throw new UsageError("Enter the database: --to postgresql://user:password@host/database");
  try {
    const options = { env: readEnvOrThrowUsage(readEnv), to, log: createLogger("silent") };
    const { counts, file, addressFile } = await moveDatabaseToPostgresql({
      ...options,
      migrationsFolder: findMigrationsFolder(),
    });
    const rows = Object.values(counts).reduce((sum, count) => sum + count, 0);
    const lines = [
      `Moved ${formatCountWithNoun(rows, "row")} to PostgreSQL, including ${formatCountWithNoun(counts.AuditEntry ?? 0, "audit entry", "audit entries")}. No row is missing, and the hash chain verifies as before.`,
      `The next start uses PostgreSQL: its address is in ${escapeForTerminal(addressFile)}. For another instance, set SNAPKEEP_DATABASE_URL.`,
      `${escapeForTerminal(file)} is unchanged. To go back, delete ${escapeForTerminal(addressFile)}. Changes made since are then lost.`,
      "Snapkeep no longer backs up its database, neither to destinations nor before an upgrade. Schedule pg_dump now: see docs/postgresql.md.",
    ];
    await writeResult(io, format, { counts, file, addressFile }, lines);
    return exitCodes.fine;
  } catch (error) {
    if (isAppError(error)) throw new UsageError(error.userMessage);
    throw error;
  }
}
