import { readCommandEnv } from "#core/kernel/settings/archives-folder.ts";
import { checkInstallation } from "#core/runtime/index.ts";
import { parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { doctorCommand } from "../commands/host.ts";
import { type ExitCode, exitCodes } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import { readEnvOrThrowUsage } from "../sources/archive-file.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { findMigrationsFolder } from "./with-database.ts";

const marks = { pass: "✓", warning: "!", block: "✗" };

/** snapkeep doctor */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { positionals, format } = parseArgumentsWithFormat(args, doctorCommand.flags);
  requirePositionals(positionals, 0, 0, "no names");
  let exitCode: ExitCode = exitCodes.fine;
  for await (const finding of checkInstallation({
    env: readEnvOrThrowUsage(readCommandEnv),
    migrationsFolder: findMigrationsFolder(),
  })) {
    if (finding.result === "block") exitCode = exitCodes.found;
    const { name, result, text } = finding;
    const line = `${marks[result]} ${escapeForTerminal(name).padEnd(12)} ${escapeForTerminal(text)}`;
    await io.out.write(`${format === "json" ? JSON.stringify(finding) : line}\n`);
    await io.out.flush();
  }
  return exitCode;
}
