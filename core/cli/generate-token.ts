import { createTokenSecret, hashToken } from "#core/kernel/encryption/token-secret.ts";
import { folderTokenPrefix, lifeDaysDefault, lifeDaysMax } from "#core/platform/tokens/names.ts";
import { parseArgumentsWithFormat, parseWholeNumberFlag, requirePositionals } from "./arguments.ts";
import { tokenCommand as command } from "./commands/database.ts";
import { type ExitCode, exitCodes, UsageError } from "./exit.ts";
import type { CommandIo } from "./io.ts";

/** `snapkeep token` in the single file, which has no database. */
export async function run([action, ...rest]: readonly string[], io: CommandIo): Promise<ExitCode> {
  if (action === "generate") return generateToken(rest, io);
  throw new UsageError("snapkeep token needs Snapkeep's database. Run it on the Snapkeep host.");
}

export function parseLifeFlags({ days, never }: { days?: string; never?: boolean }): number | null {
  if (never === true && days !== undefined) throw new UsageError("Use either --days or --never, not both.");
  return never === true ? null : (parseWholeNumberFlag("days", days, [1, lifeDaysMax]) ?? lifeDaysDefault);
}

export async function generateToken(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, command.actions.generate.flags);
  requirePositionals(positionals, 0, 0, "only flags, such as --days 30");
  const lifeDays = parseLifeFlags(values);
  const text = createTokenSecret(folderTokenPrefix);
  const expiry =
    lifeDays === null ? "" : ` expires ${Temporal.Now.plainDateISO("UTC").add({ days: lifeDays })}`;
  const line = `sha256:${hashToken(text)}${expiry}`;
  if (format !== "json") {
    await io.errors.write(
      `Add this line to the team's tokens in the settings file:\n"${line}",\nCopy the token now. It won't be shown again:\n`,
    );
    await io.errors.flush();
  }
  await io.out.write(`${format === "json" ? JSON.stringify({ text, line }) : text}\n`);
  return exitCodes.fine;
}
