import { ArchiveFormatError } from "../format-error.ts";

/** Consul's text before the error, which depends on what it was reading. */
function describeReadFailure(position: string): string {
  switch (position) {
    case "header":
      return "failed reading snapshot: ";
    case "meta.json":
      return "failed to read snapshot metadata: ";
    case "state.bin":
      return "failed to read or write snapshot data: ";
    case "SHA256SUMS":
      return "failed to read snapshot hashes: ";
    default:
      // After the tar, the error stands alone.
      return "";
  }
}

/**
 * Words a fault of the outer layers as Consul would at this position of the tar (`position` comes from a tar walker).
 * Faults with their own text stay unchanged.
 */
export function toConsulStyleError(fault: ArchiveFormatError, position: string): ArchiveFormatError {
  const text = describeLikeConsul(fault, position);
  return text === null ? fault : new ArchiveFormatError(fault.code, text, fault);
}

function describeLikeConsul(fault: ArchiveFormatError, position: string): string | null {
  switch (fault.code) {
    case "GZIP_TRUNCATED":
    case "TAR_TRUNCATED":
      return fault.message === "unexpected EOF"
        ? `${describeReadFailure(position)}unexpected EOF. It breaks off at byte ${fault.offset}.`
        : null;
    case "GZIP_DATA":
      return `${describeReadFailure(position)}flate: corrupt input (${fault.message}).`;
    default:
      return null;
  }
}
