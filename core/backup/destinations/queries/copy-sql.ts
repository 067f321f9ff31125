import { badCopyStates } from "../names.ts";

/** A background job reads this many rows, and asks again when it is done with them. */
export const copyBatchSize = 500;
export const newestCopiesFirst = [{ takenAt: "desc" as const }, { id: "desc" as const }];
export const badCopyStatesSql = badCopyStates.map((state) => `'${state}'`).join(", ");
