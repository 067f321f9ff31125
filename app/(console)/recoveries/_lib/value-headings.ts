import type { LiveItem, PartialRestoreItem } from "#core/restore/partial/contract.ts";

/**
 * The names of the two stored values. The first is never "Now", because Consul can change while the page is open.
 * @param live null once the plan was applied.
 */
export function chooseValueHeadings(
  result: PartialRestoreItem["result"],
  live: LiveItem["state"] | null,
): [string, string] {
  if (live === "unchanged") return ["Before the restore", "After the restore"];
  const wasWritten = result === "applied" || result === "undone" || result === "undo_conflict";
  return wasWritten ? ["Before", "After"] : ["When the plan was created", "Planned"];
}
