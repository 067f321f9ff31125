import { type ArchiveFinding, archiveFindingCodes } from "../contract.ts";
import type { ArchiveFormatError } from "../format-error.ts";

/** Converts faults for a report, in the order of their codes. */
export function toFindings(faults: readonly ArchiveFormatError[]): ArchiveFinding[] {
  const rankFault = (fault: ArchiveFormatError) => archiveFindingCodes.indexOf(fault.code);
  return [...faults]
    .sort((a, b) => rankFault(a) - rankFault(b))
    .map(({ code, message, offset, member }) => ({
      code,
      text: message,
      ...(offset !== undefined && { offset }),
      ...(member !== undefined && { member }),
    }));
}
