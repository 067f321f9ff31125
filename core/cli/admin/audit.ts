import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { ChainReport } from "#core/platform/audit/contract.ts";
import type { LocalRuntime } from "#core/runtime/index.ts";
import { parseArgumentsWithFormat, parseWholeNumberFlag, requirePositionals } from "../arguments.ts";
import { auditCommand } from "../commands/database.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import { type CommandIo, writeJson } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { withDatabase } from "./with-database.ts";

/** snapkeep audit verify|archive */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const [action, ...rest] = args;
  if (action === "verify") return verifyAuditLog(rest, io);
  if (action === "archive") return archiveAuditLog(rest, io);
  throw new UsageError("Use audit verify or audit archive.");
}

async function verifyAuditLog(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { positionals, format } = parseArgumentsWithFormat(args, auditCommand.actions.verify.flags);
  return withDatabase(async (local) => {
    if (positionals.length > 0) return verifyAuditArchiveFiles(local, positionals, format, io);
    const report = await local.execute("audit.verify", {});
    await io.out.write(
      format === "json" ? `${JSON.stringify(report)}\n` : `${describeChainReport(report)}\n`,
    );
    return report.state === "broken" || report.state === "unchecked" ? exitCodes.found : exitCodes.fine;
  });
}

async function verifyAuditArchiveFiles(
  local: LocalRuntime,
  files: readonly string[],
  format: "text" | "json",
  io: CommandIo,
): Promise<ExitCode> {
  let exitCode: ExitCode = exitCodes.fine;
  for (const file of files) {
    const { header, broken, isUnread } = await local.verifyAuditArchive(file);
    if (broken !== null) exitCode = exitCodes.found;
    const range = header === null ? "" : `entries ${header.firstEntry} to ${header.lastEntry}, `;
    const status =
      broken === null
        ? "intact"
        : `${isUnread ? "couldn't be checked" : "broken"}${broken.entry === null ? "" : ` at entry ${broken.entry}`}: ${broken.words}`;
    const line =
      format === "json"
        ? JSON.stringify({ file, header, broken, isUnread })
        : `${escapeForTerminal(file)}: ${range}${status}`;
    await io.out.write(`${line}\n`);
  }
  return exitCode;
}

function describeChainReport(report: ChainReport): string {
  if (report.broken !== null)
    return `The hash chain is broken at entry ${report.broken.entry} (${report.broken.kind}): ${report.broken.words}`;
  if (report.state === "unchecked") return `The hash chain couldn't be checked. ${report.readError}`;
  if (report.state === "empty") return "The audit log is empty.";
  const archived =
    report.archivedThrough === null ? "" : `, entries up to ${report.archivedThrough} in archive files`;
  const onOtherHosts =
    report.archivesElsewhere === 0
      ? ""
      : `, ${report.archivesElsewhere} archive files on other hosts not verified`;
  const anchors =
    report.anchors.checked === 0
      ? ""
      : `, ${formatCountWithNoun(report.anchors.checked, "anchor matches", "anchors match")}`;
  return `The hash chain is intact: ${report.entries} entries up to ${report.lastEntry}${archived}${onOtherHosts}${anchors}. Head ${report.head}`;
}

async function archiveAuditLog(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals } = parseArgumentsWithFormat(args, auditCommand.actions.archive.flags);
  requirePositionals(positionals, 0, 0, "only --keep-days N");
  const keepDays = parseWholeNumberFlag("keep-days", values["keep-days"]);
  if (keepDays === undefined)
    throw new UsageError("--keep-days is required: the number of days to keep in the log.");
  return withDatabase(async (local) => {
    const report = await local.execute("audit.archive", { keepDays });
    await writeJson(io, report);
    return exitCodes.fine;
  });
}
