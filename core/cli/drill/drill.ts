import { randomBytes } from "node:crypto";
import { createReadStream, createWriteStream, rmSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { isAppError } from "#core/kernel/errors.ts";
import {
  type ConsulBinary,
  findConsulBinary,
  runDrillInTempConsul,
  stripVersionSuffix,
  type TempConsulPhase,
} from "#core/restore/temp-consul/index.ts";
import { parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { drillCommand as command } from "../commands/files.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import { type CommandIo, writeJson } from "../io.ts";
import {
  type ArchiveFile,
  asBuffers,
  readBytes,
  readEnvOrThrowUsage,
  toUnreadableFileError,
} from "../sources/archive-file.ts";
import { assertSourceFlagsHaveLatest, openArchiveArgument } from "../sources/find-archive.ts";
import { type DrillCommandResult, printDrillResult } from "./drill-text.ts";

/** The exit code of a shell for SIGTERM. */
const sigtermExitCode = 143;

/** `snapkeep drill FILE`. Needs a consul program and some disk space, but no server or database. */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, command.flags);
  const [name = ""] = requirePositionals(positionals, 1, 1, "one FILE");
  assertSourceFlagsHaveLatest([name], values);
  const archive = await openArchiveArgument(name, values, io);
  const { readEnv } = await import("#core/kernel/env.ts");
  const env = readEnvOrThrowUsage(readEnv);
  // By default, SIGTERM ends the process without its exit listeners, which end Consul.
  process.once("SIGTERM", () => process.exit(sigtermExitCode));
  await using spool = await spoolIfPipe(archive);
  try {
    const binary = await findConsulBinary(env);
    const drillResult = await runDrillOnArchive(
      { file: archive.name, open: spool.open, binary, timeLimitMs: env.SNAPKEEP_DRILL_TIMEOUT_MS },
      io,
    );
    io.progress.hide();
    if (format === "json") await writeJson(io, drillResult);
    else await printDrillResult(io.out.write, drillResult);
    return drillResult.outcome === "passed" ? exitCodes.fine : exitCodes.found;
  } catch (error) {
    // Missing disk space or a consul program that is missing or too old says nothing about the archive.
    throw isAppError(error) ? new UsageError(error.userMessage) : toUnreadableFileError(name, error);
  }
}

type DrillOptions = { file: string; open: ArchiveFile["open"]; binary: ConsulBinary; timeLimitMs: number };

async function runDrillOnArchive(
  { file, open, binary, timeLimitMs }: DrillOptions,
  io: CommandIo,
): Promise<DrillCommandResult> {
  const phaseTexts: Record<TempConsulPhase, string> = {
    starting: `Verifying the archive, starting Consul ${binary.version}…`,
    restoring: "Restoring…",
    comparing: "Comparing…",
    removing: "Removing the temporary Consul server…",
  };
  const result = await runDrillInTempConsul({
    binary,
    open: async () => asBuffers(open()),
    parent: tmpdir(),
    name: `snapkeep-drill-${randomBytes(8).toString("hex")}`,
    datacenter: null,
    timeLimitMs,
    signal: new AbortController().signal,
    inThread: false,
    onPhase: (phase) => {
      void io.errors.write(`${phaseTexts[phase]}\n`);
      // An unread progress message must not block the drill.
      io.errors.flush().catch(() => undefined);
    },
  });
  const [archiveVersion] = result.archiveVersions;
  const hasOneVersion = result.archiveVersions.length === 1;
  return {
    file,
    consulVersion: binary.version,
    sameVersion: hasOneVersion ? archiveVersion === stripVersionSuffix(binary.version) : null,
    ...result,
  };
}

/** The archive is read three times, so input from a pipe is stored first. */
async function spoolIfPipe(archive: ArchiveFile): Promise<Pick<ArchiveFile, "open"> & AsyncDisposable> {
  if (archive.canReopen) return { open: archive.open, [Symbol.asyncDispose]: async () => undefined };
  const folder = await mkdtemp(path.join(tmpdir(), "snapkeep-stdin-"));
  const onExit = () => rmSync(folder, { recursive: true, force: true });
  process.on("exit", onExit);
  const file = path.join(folder, "archive.snap");
  const remove = async (): Promise<void> => {
    await rm(folder, { recursive: true, force: true });
    process.off("exit", onExit);
  };
  try {
    await pipeline(
      Readable.from(archive.open(), { objectMode: false }),
      createWriteStream(file, { mode: 0o600 }),
    );
  } catch (error) {
    await remove();
    throw error;
  }
  return { open: () => createReadStream(file, { highWaterMark: readBytes }), [Symbol.asyncDispose]: remove };
}
