import { formatAndList } from "#core/kernel/text/format-text.ts";
import { UsageError } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import { askOnTerminal } from "../terminal/ask.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import type { RestoreCommandOptions } from "./options.ts";
import { createUnacceptedWarningsError, findWarningsToAccept, type WarningFacts } from "./warnings.ts";

/**
 * Asks one question on a terminal, which also accepts the warnings. With --confirm, it never asks, because a CI runner
 * can have a terminal that nobody reads.
 * @throws UsageError for the name of another datacenter; AppError `conflict` for warnings that aren't accepted
 */
export async function confirmRestore(
  options: RestoreCommandOptions,
  datacenter: string,
  facts: WarningFacts,
  io: CommandIo,
): Promise<void> {
  const missing = findWarningsToAccept(facts, options);
  const names = formatAndList([...new Set(missing.map(({ name }) => `[${name}]`))]);
  const action = missing.length === 0 ? "continue" : `accept ${names} and continue`;
  const enteredName =
    options.confirm ??
    (await askOnTerminal(io, `This replaces all data in ${datacenter}. Type ${datacenter} to ${action}: `));
  if (enteredName !== datacenter)
    throw new UsageError(
      `'${escapeForTerminal(enteredName)}' doesn't match ${datacenter}. Nothing was sent to Consul.`,
    );
  if (options.confirm !== null && missing.length > 0) throw createUnacceptedWarningsError(missing, options);
}
