import { ArchiveFormatError } from "../format-error.ts";

/** Consul's text before the error, which depends on what it was reading. */
function readingWords(position: string): string {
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
export function inConsulWords(fault: ArchiveFormatError, position: string): ArchiveFormatError {
  const text = sentence(fault, position);
  return text === null ? fault : new ArchiveFormatError(fault.code, text, fault);
}

function sentence(fault: ArchiveFormatError, position: string): string | null {
  switch (fault.code) {
    case "GZIP_TRUNCATED":
    case "TAR_TRUNCATED":
      return fault.message === "unexpected EOF"
        ? `${readingWords(position)}unexpected EOF. It breaks off at byte ${fault.offset}.`
        : null;
    case "GZIP_DATA":
      return `${readingWords(position)}flate: corrupt input (${fault.message}).`;
    default:
      return null;
  }
}
