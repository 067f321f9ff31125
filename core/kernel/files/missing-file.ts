import { toErrorCode } from "../errors.ts";

/** For `catch` after reading a file. Only "not found" means that it is absent, so other errors are thrown again. */
export function nullIfMissing(error: unknown): null {
  if (toErrorCode(error) === "ENOENT") return null;
  throw error;
}
