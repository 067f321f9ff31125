import { type Inspection, inspectArchive, type VerifyReport } from "#core/engine/archive/index.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { verifyCommand } from "../commands/files.ts";
import { type ExitCode, exitCodes, RequestFailed, UsageError } from "../exit.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import { toUnreadableFileError } from "../sources/archive-file.ts";
import { assertSourceFlagsHaveLatest, openArchiveArgument } from "../sources/find-archive.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { writeFindings } from "../terminal/findings-text.ts";
import { formatBinaryBytes } from "../terminal/numbers.ts";
import { describeLoadProblem, writeLoadProblem } from "./load-text.ts";

/** `snapkeep verify FILE…`. An unreadable file doesn't stop the others. */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, verifyCommand.flags);
  const files = requirePositionals(positionals, 1, Number.POSITIVE_INFINITY, "FILE…");
  if (files.filter((name) => name === "-").length > 1) throw new UsageError("Only one FILE can be stdin.");
  assertSourceFlagsHaveLatest(files, values);
  let exitCode: ExitCode = exitCodes.fine;
  for (const name of files) {
    try {
      const archive = await openArchiveArgument(name, values, io);
      const inspected = await inspectArchive(archive.open());
      const { report } = inspected;
      io.progress.hide();
      await (format === "json"
        ? io.out.write(toJsonLine(archive.name, inspected))
        : writeReport(io, archive.name, inspected));
      // Flush after each file, because the next one can be large.
      await io.out.flush();
      const isUsable = report.ok && !describeLoadProblem(inspected.inspection)?.isCertain;
      if (!isUsable && exitCode === exitCodes.fine) exitCode = exitCodes.found;
    } catch (error) {
      const problem = toUnreadableFileError(name, error);
      if (!(problem instanceof UsageError || problem instanceof RequestFailed) || files.length === 1)
        throw problem;
      await printToStderr(io, problem.message);
      exitCode = exitCodes.wrongUse;
    }
  }
  return exitCode;
}

type InspectedArchive = { readonly report: VerifyReport; readonly inspection: Inspection };

/** One object per line, so that the format is the same for one file and for many. */
function toJsonLine(file: string, { report, inspection }: InspectedArchive): string {
  return `${JSON.stringify({ file, ...report, loadProblem: describeLoadProblem(inspection) })}\n`;
}

async function writeReport(
  { out }: CommandIo,
  name: string,
  { report, inspection }: InspectedArchive,
): Promise<void> {
  const { meta, records, digests } = report;
  await out.write(`${escapeForTerminal(name)}: ${report.ok ? "verified" : "invalid"}\n`);
  if (!report.ok) await writeFindings(out.write, report.findings);
  if (meta !== null) {
    await out.write(`  ${escapeForTerminal(meta.id)}: raft index ${meta.index}, term ${meta.term}\n`);
  }
  const extent = report.ok ? "" : " before the first error";
  await out.write(
    `  ${formatBinaryBytes(report.archiveBytes)}; ${formatCountWithNoun(records.total, "record")} in ${formatBinaryBytes(report.stateBytes)} of state${extent}\n` +
      `  SHA-256 ${digests.archiveSha256}\n`,
  );
  await writeLoadProblem(out.write, inspection);
}
