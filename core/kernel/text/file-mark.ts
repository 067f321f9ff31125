/**
 * Why nobody should restore an archive as the latest one. `loss`: it was taken during a warning or critical loss, so it
 * lacks records.
 */
export type FileMark = (typeof fileMarks)[number];
export const fileMarks = ["safety", "stale", "loss"] as const;

/** How the safety snapshots of `snapkeep restore` begin. */
export const safetyFilePrefix = "before-restore-";

/** The mark in the name of a copy or of the command's safety snapshot, also in a path, or with the ` (1)` that browsers add. */
export function findFileMark(name: string): FileMark | null {
  const fileName = name.split(/[/\\]/).at(-1) ?? "";
  if (fileName.startsWith(safetyFilePrefix)) return "safety";
  return fileMarks.find((mark) => fileName.includes(`Z-${mark}-s-`)) ?? null;
}
