import {
  type ArchiveFinding,
  type ArchiveFindingCode,
  describeFindingAdvice,
} from "#core/engine/archive/index.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import { escapeForTerminal } from "./escape.ts";
import { type TerminalRow, writeTable } from "./table.ts";

/** A report, of an archive or of a bare state.bin. */
type Report = { readonly ok: boolean; readonly findings: readonly ArchiveFinding[] };

/** The findings as a table, the outermost layer first. */
export async function writeFindings(
  write: (text: string) => Promise<void> | undefined,
  findings: readonly ArchiveFinding[],
): Promise<void> {
  await writeTable(write, ["  CODE", "WHERE", "WHAT"], findings.map(toRow));
  const advice = findings[0] && describeFindingAdvice(findings[0].code);
  if (advice) await write(`  ${advice}\n`);
}

/** Prints on stderr why an archive is invalid. */
export async function printArchiveFindings(io: CommandIo, name: string, report: Report): Promise<void> {
  if (report.ok) return;
  await printToStderr(io, `${escapeForTerminal(name)} is invalid:`);
  await writeFindings(io.errors.write, report.findings);
  await io.errors.flush();
}

function toRow(finding: ArchiveFinding): TerminalRow {
  return [`  ${finding.code}`, describeFindingLocation(finding), escapeForTerminal(finding.text)];
}

/** Offsets count in the layer that the code belongs to, see `ArchiveFinding`. */
function describeFindingLocation({ code, offset, member }: ArchiveFinding): string {
  if (offset === undefined) return member === undefined ? "-" : escapeForTerminal(member).slice(0, 40);
  return `byte ${formatCount(offset)} of ${describeLayer(code, member)}`;
}

function describeLayer(code: ArchiveFindingCode, member: string | undefined): string {
  if (
    /^(EMPTY|APPENDED_TEXT|NOT_A_SNAPSHOT|REWRITTEN)$/.test(code) ||
    (code.startsWith("GZIP_") && member === undefined)
  ) {
    return "the file";
  }
  if (/^(TAR|MEMBER)_|^DOUBLE_GZIP$|^EXPANSION_LIMIT$/.test(code)) return "the tar";
  return member === undefined ? "its member" : escapeForTerminal(member).slice(0, 40);
}
