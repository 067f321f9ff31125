import type { ArchiveFindingCode } from "../contract.ts";

/** What the owner of a file can try after this finding. null: the finding's own text says it. */
export function describeFindingAdvice(code: ArchiveFindingCode): string | null {
  switch (code) {
    case "NOT_A_SNAPSHOT":
    case "REWRITTEN":
      return null;
    case "DOUBLE_GZIP":
      return "Remove the outer layer with gunzip < FILE > repaired.snap and try that file.";
    case "MEMBER_UNEXPECTED":
    case "TAR_TRAILING_BYTES":
      // By default, tar pads its output to 20 blocks, which Consul refuses.
      return "Use the original file, or extract this one and pack it with tar -b 1 -czf repaired.snap meta.json state.bin SHA256SUMS.";
    default:
      return "Copy the original file again, or use another snapshot.";
  }
}
