import { isDeepStrictEqual } from "node:util";

/** Whether `row` already has all values of `saved`. */
export const isAlreadySaved = (row: object, saved: object): boolean =>
  isDeepStrictEqual({ ...row, ...saved }, { ...row });
