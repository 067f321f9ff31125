import { cleanText } from "#core/kernel/clean-text.ts";
import { keyNamesLead } from "#core/platform/audit/names.ts";
import type { PartialRestoreFiles } from "../plan-files/files.ts";
import { parsePlanItem } from "../plan-files/plan-item.ts";
import { loadResults } from "../plan-files/results.ts";
import type { Facts } from "../rows.ts";

const namedKeysMax = 5;
/** Five such names fit into an audit entry. */
const nameCharsMax = 300;

/** The end of the audit entry of a plan that writes few keys, so that a search for one of them finds it. */
export async function readKeyNamesText(
  files: PartialRestoreFiles,
  { id, facts, isUndo }: { id: string; facts: Facts; isUndo: boolean },
): Promise<string> {
  if ((facts.keys?.written ?? 0) > namedKeysMax) return "";
  const { of, open } = await loadResults(files, id);
  const names: string[] = [];
  for await (const { text } of files.lines(id, "items")) {
    const { n, kind, label, action } = parsePlanItem(text);
    const result = open.includes(n) ? "unknown" : of.get(n)?.result;
    if (kind !== "kv" || (result !== "unknown" && result !== (isUndo ? "undone" : "applied"))) continue;
    if (names.length === namedKeysMax) return "";
    const name = cleanText(label, nameCharsMax);
    if (result === "unknown") names.push(`${name} (result unknown)`);
    else names.push(action === (isUndo ? "create" : "delete") ? `${name} (deleted)` : name);
  }
  return names.length === 0 ? "" : `${keyNamesLead}${names.join(", ")}`;
}
