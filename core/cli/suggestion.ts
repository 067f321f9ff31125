import { closest, distance } from "fastest-levenshtein";

/** The words that Consul and other programs use for Snapkeep's commands. */
const synonyms = new Map([
  ["save", "take"],
  ["snapshot", "take"],
  ["ls", "list"],
  ["get", "download"],
  ["compare", "diff"],
  ["version", "--version"],
]);

/** Two swapped letters count as two edits. */
const editsMax = 2;

/** The command that the user probably meant, or null. */
export function suggestCommand(enteredName: string, commands: readonly string[]): string | null {
  const word = enteredName.toLowerCase();
  const nearest = closest(word, commands);
  const isNear = distance(word, nearest) <= Math.min(editsMax, word.length / 2);
  return synonyms.get(word) ?? (isNear ? nearest : null);
}
