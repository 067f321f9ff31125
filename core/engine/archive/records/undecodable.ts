import type { ArchiveFindingCode } from "../contract.ts";
import { ArchiveFormatError } from "../format-error.ts";
import { formatRecordType } from "./record-types.ts";

/** A value doesn't have the type that its field requires. Only the record decoder uses this error. */
export class UndecodableValueError extends Error {
  override readonly name = "Undecodable";
  readonly code: ArchiveFindingCode;

  constructor(reason: string, code: ArchiveFindingCode = "RECORD_UNDECODABLE") {
    super(reason);
    this.code = code;
  }
}

export function createUndecodableRecordError(
  type: number,
  offset: number,
  fault: UndecodableValueError,
): ArchiveFormatError {
  const record = `The record of type ${type} (${formatRecordType(type)}) at byte ${offset} of state.bin`;
  const verdict = fault.code === "RECORD_LIMIT" ? "is too large" : "cannot be decoded";
  return new ArchiveFormatError(fault.code, `${record} ${verdict}: ${fault.message}`, {
    member: "state.bin",
    offset,
  });
}
