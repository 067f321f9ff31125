import { findWorkError } from "#core/kernel/disposal.ts";
import { formatFullMessage, isAppError, toErrorMessage } from "#core/kernel/errors.ts";
import { fullVersion } from "#core/kernel/release.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { type ExitCode, exitCodes, OutputFailed, PipeClosed, RequestFailed, UsageError } from "./exit.ts";
import { type CommandIo, printToStderr } from "./io.ts";
import { escapeForTerminal } from "./terminal/escape.ts";

type Command = (args: readonly string[], io: CommandIo) => Promise<ExitCode>;
/** Each command is loaded on demand, so that `--version` doesn't load the archive engine. */
export type CommandLoaders = { readonly [name: string]: () => Promise<{ readonly run: Command }> };

const fileCommands: CommandLoaders = {
  verify: () => import("./inspect/verify.ts"),
  inspect: () => import("./inspect/inspect.ts"),
  diff: () => import("./diff/diff.ts"),
  browse: () => import("./browse/browse.ts"),
  drill: () => import("./drill/drill.ts"),
  restore: () => import("./restore/restore.ts"),
  take: () => import("./server/take.ts"),
  log: () => import("./server/log.ts"),
  revert: () => import("./server/revert.ts"),
  list: () => import("./server/list.ts"),
  download: () => import("./server/download.ts"),
  token: () => import("./generate-token.ts"),
  completion: () => import("./completion.ts"),
};

/** All commands, also those of core/cli/admin. They need the database and are therefore a separate program. */
const loadCommandNames = async (): Promise<string[]> =>
  Object.keys((await import("./commands/index.ts")).commandTable);

/** Runs a command line. Never rejects: errors are printed on stderr and determine the exit code. */
export async function runCommandLine(
  args: readonly string[],
  io: CommandIo,
  commands: CommandLoaders = fileCommands,
): Promise<ExitCode> {
  try {
    const exitCode = await dispatchCommand(args, io, commands);
    await io.out.flush();
    await io.errors.flush();
    return exitCode;
  } catch (error) {
    return await reportError(error, args[0] ?? "", io).catch(() => exitCodes.pipeClosed);
  }
}

async function dispatchCommand(
  args: readonly string[],
  io: CommandIo,
  commands: CommandLoaders,
): Promise<ExitCode> {
  const [name, ...rest] = args;
  const beforeNames = args.slice(0, args.includes("--") ? args.indexOf("--") : args.length);
  if (name === undefined || beforeNames.includes("--help") || beforeNames.includes("-h") || name === "help") {
    return await printHelp(name === "help" ? rest[0] : name, io);
  }
  if (name === "--version" || name === "-v") {
    await io.out.write(`${fullVersion}\n`);
    return exitCodes.fine;
  }
  const load = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (load === undefined) {
    const commandNames = await loadCommandNames();
    if (commandNames.includes(name))
      throw new UsageError(`snapkeep ${name} needs Snapkeep's database. Run it on the Snapkeep host.`);
    const suggestion = (await import("./suggestion.ts")).suggestCommand(name, commandNames);
    const advice =
      suggestion === null ? `Use ${commandNames.join(", ")}.` : `Did you mean snapkeep ${suggestion}?`;
    throw new UsageError(`Unknown command ${escapeForTerminal(name)}. ${advice}`);
  }
  return await (await load()).run(rest, io);
}

/** Requested help goes to stdout. If the command is missing, it goes to stderr. */
async function printHelp(name: string | undefined, io: CommandIo): Promise<ExitCode> {
  const { formatCommandHelp, formatGeneralHelp } = await import("./help.ts");
  const { commandTable } = await import("./commands/index.ts");
  const entry = Object.entries(commandTable).find(([command]) => command === name);
  await (name === undefined ? io.errors : io.out).write(
    entry === undefined ? formatGeneralHelp() : formatCommandHelp(...entry),
  );
  await io.errors.flush();
  return name === undefined ? exitCodes.wrongUse : exitCodes.fine;
}

async function reportError(thrown: unknown, command: string, io: CommandIo): Promise<ExitCode> {
  const error = findWorkError(thrown);
  io.progress.hide();
  if (error instanceof PipeClosed) return exitCodes.pipeClosed;
  if (error instanceof UsageError) {
    const isCommand = (await loadCommandNames()).includes(command);
    await printToStderr(io, error.message);
    await io.errors.write(`Run snapkeep ${isCommand ? `${command} ` : ""}--help for usage.\n`);
  } else if (error instanceof OutputFailed || error instanceof RequestFailed) {
    await printToStderr(io, error.message);
  } else if (isAppError(error) || (error instanceof Error && "syscall" in error)) {
    await printToStderr(
      io,
      escapeForTerminal(isAppError(error) ? formatFullMessage(error) : ensureFullStop(error.message)),
    );
  } else {
    // For bugs, the stack trace helps with a report.
    await printToStderr(io, escapeForTerminal(toErrorMessage(error)));
    if (error instanceof Error && error.stack !== undefined) await io.errors.write(`${error.stack}\n`);
  }
  await io.errors.flush();
  return exitCodes.wrongUse;
}
