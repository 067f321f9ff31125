import type { AutomaticChange } from "../compare/contract.ts";
import type { AutomaticChangeGroup, IdentityReport } from "./contract.ts";

const sentencesMax = 20;

/** Groups the records that a Consul migrated or lost: one sentence with a count instead of a line for each record. */
export function createAutomaticChangeGroups() {
  const notesByText = new Map<string, AutomaticChangeGroup>();
  return {
    add({ act, text }: AutomaticChange, example: string): void {
      const existingNote = notesByText.get(text);
      if (existingNote !== undefined)
        notesByText.set(text, { ...existingNote, count: existingNote.count + 1 });
      else if (notesByText.size < sentencesMax) notesByText.set(text, { act, text, count: 1, example });
    },
    /** Lost records first. */
    result: (): AutomaticChangeGroup[] =>
      [...notesByText.values()].sort((a, b) => a.act.localeCompare(b.act)),
  };
}

/**
 * Describes what the restore lost although nothing went wrong, in sentences with a space before each. Empty if nothing
 * was lost.
 */
export function describeExpectedLosses({ byConsul }: Pick<IdentityReport, "byConsul">): string {
  return byConsul
    .filter(({ act }) => act === "lost")
    .map(({ text, count, example }) => {
      const more = count > 1 ? ` and ${count - 1} more` : "";
      return ` ${text.replace(/\.$/, "")}: ${example}${more}.`;
    })
    .join("");
}
