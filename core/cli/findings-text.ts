import type { ArchiveFinding, ArchiveFindingCode } from "#core/engine/archive/contract.ts";
import { describeFindingAdvice } from "#core/engine/archive/index.ts";
import { formatCount } from "#core/kernel/words.ts";
import { type CommandIo, complain } from "./io.ts";
import { type Row, writeTable } from "./table.ts";
import { visible } from "./visible-text.ts";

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
export async function complainOfFindings(io: CommandIo, name: string, report: Report): Promise<void> {
  if (report.ok) return;
  await complain(io, `${visible(name)} is invalid:`);
  await writeFindings(io.errors.write, report.findings);
  await io.errors.flush();
}

function toRow(finding: ArchiveFinding): Row {
  return [`  ${finding.code}`, locationText(finding), visible(finding.text)];
}

/** Offsets count in the layer that the code belongs to, see `ArchiveFinding`. */
function locationText({ code, offset, member }: ArchiveFinding): string {
  if (offset === undefined) return member === undefined ? "-" : visible(member).slice(0, 40);
  return `byte ${formatCount(offset)} of ${layerOf(code, member)}`;
}

function layerOf(code: ArchiveFindingCode, member: string | undefined): string {
  if (
    /^(EMPTY|APPENDED_TEXT|NOT_A_SNAPSHOT|REWRITTEN)$/.test(code) ||
    (code.startsWith("GZIP_") && member === undefined)
  ) {
    return "the file";
  }
  if (/^(TAR|MEMBER)_|^DOUBLE_GZIP$|^EXPANSION_LIMIT$/.test(code)) return "the tar";
  return member === undefined ? "its member" : visible(member).slice(0, 40);
}
