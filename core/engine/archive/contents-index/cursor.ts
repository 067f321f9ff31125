import { crc32 } from "node:zlib";
import { ContentsQueryError } from "./errors.ts";
import { keyBytesMax, pageItemsMax } from "./limits.ts";

// A cursor contains the next position in bytes and a checksum of the query. A cursor of another query or a changed one
// is rejected, so it can't give a wrong result. It contains no secret and needs no signature.

/** @param queryKey everything that the result depends on, except the page */
export function encodeCursor(queryKey: string, resume: Uint8Array): string {
  const sum = Buffer.alloc(4);
  sum.writeUInt32BE(computeChecksum(queryKey, resume));
  return Buffer.concat([sum, resume]).toString("base64url");
}

/** @throws ContentsQueryError */
export function decodeCursor(queryKey: string, cursor: string): Buffer {
  const bytes = Buffer.from(cursor, "base64url");
  const resume = bytes.subarray(4);
  const isWhole =
    bytes.length >= 4 && bytes.length <= keyBytesMax + 8 && bytes.toString("base64url") === cursor;
  if (isWhole && bytes.readUInt32BE(0) === computeChecksum(queryKey, resume)) return resume;
  throw new ContentsQueryError("after", "This cursor belongs to another query.");
}

function computeChecksum(queryKey: string, resume: Uint8Array): number {
  return crc32(resume, crc32(queryKey));
}

/** @throws ContentsQueryError */
export function requireValidPageLimit(limit: number): number {
  if (Number.isInteger(limit) && limit >= 1 && limit <= pageItemsMax) return limit;
  throw new ContentsQueryError("limit", `A page has 1 to ${pageItemsMax} items.`);
}

/** @throws ContentsQueryError */
export function resolveSearchBudgetMs(budgetMs: number | undefined, otherwiseMs: number): number {
  if (budgetMs === undefined) return otherwiseMs;
  if (budgetMs >= 0 && budgetMs <= 60_000) return budgetMs;
  throw new ContentsQueryError("budgetMs", "A search may take 0 to 60,000 ms.");
}
