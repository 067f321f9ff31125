import { isAppError, toErrorMessage } from "#core/kernel/errors.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { readCommandEnv } from "#core/kernel/settings/archives-folder.ts";
import { rotateKeyAndEndSessions } from "#core/runtime/index.ts";
import { parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { keyCommand } from "../commands/host.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import { type CommandIo, writeResult } from "../io.ts";
import { readEnvOrThrowUsage } from "../sources/archive-file.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { describeKeyRotation, extractDatabaseMessage } from "./key-text.ts";
import { findMigrationsFolder } from "./with-database.ts";

const rehearsalText =
  "This is a rehearsal, so production keeps its key. Don't follow the steps below there: they only show what a rotation needs.";

/** The message must not repeat an argument, which may be a key. */
function parseFormat(args: readonly string[]): "text" | "json" {
  try {
    const { positionals, format } = parseArgumentsWithFormat(args, keyCommand.actions.rotate.flags);
    requirePositionals(positionals, 0, 0, "only flags");
    return format;
  } catch {
    throw new UsageError("key rotate takes no arguments. To supply the key, set SNAPKEEP_NEW_SECRET.");
  }
}

/** snapkeep key rotate */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const [action, ...rest] = args;
  if (action !== "rotate") throw new UsageError("Use key rotate.");
  const format = parseFormat(rest);
  try {
    const options = { env: readEnvOrThrowUsage(readCommandEnv), log: createLogger("silent") };
    const rotation = await rotateKeyAndEndSessions({ ...options, migrationsFolder: findMigrationsFolder() });
    const lines = [...(options.env.isRehearsal ? [rehearsalText] : []), ...describeKeyRotation(rotation)];
    await writeResult(
      io,
      format,
      { counts: rotation.counts, keyFile: rotation.keyFile },
      lines.map((line) => escapeForTerminal(line)),
    );
    return exitCodes.fine;
  } catch (error) {
    if (isAppError(error)) throw new UsageError(error.userMessage);
    const reason = extractDatabaseMessage(toErrorMessage(error));
    throw new UsageError(`The rotation was interrupted: ${reason}. Fix that, then run this command again.`);
  }
}
