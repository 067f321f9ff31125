import { adminCommands } from "#core/cli/admin/commands.ts";
import { keepLog } from "./evidence.ts";
import { runHere } from "./fixtures/run-here.ts";
import { type CommandResult, makeToken } from "./records-command.ts";

/** Runs `snapkeep import …` and the other commands for the database without the cost of a process. */
export async function runInProcess(
  dataFolder: string,
  args: string[],
  env: Record<string, string> = {},
): Promise<CommandResult> {
  const { code, out, errors } = await runHere(process.cwd(), args, {
    env: { SNAPKEEP_DATA: dataFolder, ...env },
    commands: adminCommands,
  });
  keepLog(errors);
  return { code, out, errors };
}

export const createTokenInProcess = (
  dataFolder: string,
  role: string,
  more: string[] = [],
): Promise<string> => makeToken(dataFolder, role, more, runInProcess);
