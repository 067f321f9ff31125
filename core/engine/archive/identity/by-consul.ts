import type { ByConsul } from "../compare/contract.ts";
import type { DoneByConsul, IdentityReport } from "./contract.ts";

const sentencesMax = 20;

/** Groups the records that a Consul migrated or lost: one sentence with a count instead of a line for each record. */
export function createDoneByConsul() {
  const all = new Map<string, DoneByConsul>();
  return {
    add({ act, text }: ByConsul, example: string): void {
      const known = all.get(text);
      if (known !== undefined) all.set(text, { ...known, count: known.count + 1 });
      else if (all.size < sentencesMax) all.set(text, { act, text, count: 1, example });
    },
    /** Lost records first. */
    result: (): DoneByConsul[] => [...all.values()].sort((a, b) => a.act.localeCompare(b.act)),
  };
}

/**
 * Describes what the restore lost although nothing went wrong, in sentences with a space before each. Empty if nothing
 * was lost.
 */
export function lossesText({ byConsul }: Pick<IdentityReport, "byConsul">): string {
  return byConsul
    .filter(({ act }) => act === "lost")
    .map(({ text, count, example }) => {
      const more = count > 1 ? ` and ${count - 1} more` : "";
      return ` ${text.replace(/\.$/, "")}: ${example}${more}.`;
    })
    .join("");
}
