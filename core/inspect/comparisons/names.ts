// Lists and limits, without zod: the browser imports these.

export const differenceChanges = ["added", "changed", "removed", "touched"] as const;
