import { AppError } from "#core/kernel/errors.ts";

/** Prisma's code for an update or a deletion that finds no row. */
const missingRowCode = "P2025";

/** Explains a statement whose row another request has deleted since it was read; null for other errors. */
export function toVanishedRowError(cause: unknown): AppError | null {
  if (!(cause instanceof Error && "code" in cause && cause.code === missingRowCode)) return null;
  return new AppError("not_found", "This no longer exists. It was just deleted.", { cause });
}
