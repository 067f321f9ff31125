import type { ArchiveByteRange } from "#core/engine/storage/contract.ts";
import { AppError } from "#core/kernel/errors.ts";

/**
 * Parses a single `Range` of bytes. Several ranges and other units are ignored, as the standard allows, and the whole
 * archive is sent.
 * @returns null for the whole archive.
 * @throws AppError `range_invalid` if the range is outside of the archive.
 */
export function parseRangeHeader(header: string | undefined, bytes: number): ArchiveByteRange | null {
  const match = /^bytes=(\d*)-(\d*)$/.exec(header?.trim() ?? "");
  const [, from = "", to = ""] = match ?? [];
  if (match === null || (from === "" && to === "")) return null;
  const start = from === "" ? Math.max(0, bytes - Number(to)) : Number(from);
  const end = from === "" || to === "" ? bytes - 1 : Math.min(Number(to), bytes - 1);
  if (start > end || start >= bytes) {
    throw new AppError("range_invalid", `The requested range is outside the archive (${bytes} bytes).`);
  }
  return { start, end };
}

/** Whether a browser resumes a download from a later byte on. */
export function isResumedRange(header: string | undefined): boolean {
  return /^bytes=0*[1-9]\d*-\d*$/.test(header?.trim() ?? "");
}
