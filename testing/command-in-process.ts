import { vi } from "vitest";
import { adminCommands } from "#core/cli/admin/commands.ts";
import { runCommandLine } from "#core/cli/run.ts";
import { keepLog } from "./evidence.ts";
import { type CommandResult, makeToken } from "./records-command.ts";

/** Runs `snapkeep import …` and the other commands for the database without the cost of a process. */
export async function runInProcess(
  dataFolder: string,
  args: string[],
  env: Record<string, string> = {},
): Promise<CommandResult> {
  const said = { out: "", errors: "" };
  const output = (name: keyof typeof said) => ({
    write(piece: string | Uint8Array): undefined {
      said[name] += piece;
    },
    flush: async () => undefined,
  });
  const progress = { add: () => undefined, hide: () => undefined };
  for (const [name, value] of Object.entries({ SNAPKEEP_DATA: dataFolder, ...env })) vi.stubEnv(name, value);
  try {
    const code = await runCommandLine(
      args,
      { out: output("out"), errors: output("errors"), progress },
      adminCommands,
    );
    keepLog(said.errors);
    return { code, ...said };
  } finally {
    vi.unstubAllEnvs();
  }
}

export const createTokenInProcess = (
  dataFolder: string,
  role: string,
  more: string[] = [],
): Promise<string> => makeToken(dataFolder, role, more, runInProcess);
