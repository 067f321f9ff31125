import { badCopyStates } from "../names.ts";

/** A background job reads this many rows, and asks again when it is done with them. */
export const atOnce = 500;
export const newestFirst = [{ takenAt: "desc" as const }, { id: "desc" as const }];
export const badSql = badCopyStates.map((state) => `'${state}'`).join(", ");
