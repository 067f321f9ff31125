/** How much of an action has happened. The sentence never claims more. */
export type Tense = "planned" | "asked" | "tried" | "running" | "done";

const verbForms = {
  restore: { running: "restoring", done: "restored" },
  delete: { running: "deleting", done: "deleted" },
  "roll back": { running: "rolling back", done: "rolled back" },
} as const;
type RestoreVerb = keyof typeof verbForms;

/** Only the verb, as it follows "and": `delete`, `deleting`, `deleted`. */
export const formatBareVerb = (verb: RestoreVerb, tense: Tense): string =>
  tense === "running" || tense === "done" ? verbForms[verb][tense] : verb;

/** `asked to restore`, `is restoring`, `restored`. */
export function formatVerb(verb: RestoreVerb, tense: Tense): string {
  const bareVerb = formatBareVerb(verb, tense);
  if (tense === "done") return bareVerb;
  return tense === "running" ? `is ${bareVerb}` : `${tense} to ${bareVerb}`;
}
