import type { ArchiveFindingCode } from "./contract.ts";

type ArchiveLocation = { readonly offset?: number; readonly member?: string };

/**
 * The bytes don't have the expected format. The parsers of this folder throw it and stop. A verification catches it and
 * lists it as a finding; readers of the contents pass it on to their caller.
 */
export class ArchiveFormatError extends Error {
  override readonly name = "ArchiveFormatError";
  readonly code: ArchiveFindingCode;
  readonly offset: number | undefined;
  readonly member: string | undefined;

  constructor(code: ArchiveFindingCode, message: string, location: ArchiveLocation = {}) {
    super(message);
    this.code = code;
    this.offset = location.offset;
    this.member = location.member;
  }
}
