import { toErrorCode } from "../errors.ts";

/** A full disk, a used-up quota, and a limit on the size of files. */
const codes = ["ENOSPC", "EDQUOT", "EFBIG"];

/** Whether the system refused a write because the file doesn't fit. */
export const isOutOfSpace = (error: unknown): boolean => codes.includes(toErrorCode(error));
