import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import type { ReturnedRecords } from "./contract.ts";
import { toRestorableKind } from "./left-out.ts";

const namesMax = 200;

/** Names the records that the snapshot of an accident lacks, and that are back. Keys are only counted as left out. */
export function createReturnedRecordCollector(formatLabel: (line: DifferenceLine) => string) {
  const result: ReturnedRecords = { tokens: [], others: [], unnamedCount: 0 };
  function add(line: DifferenceLine): void {
    const kind = toRestorableKind(line);
    if (kind === undefined || kind === "kv") return;
    const { tokens, others } = result;
    if ((kind === "acl-token" ? tokens : others).length >= namesMax) result.unnamedCount += 1;
    else if (kind === "acl-token") tokens.push({ label: formatLabel(line), accessorId: line.id });
    else others.push({ kind, label: formatLabel(line) });
  }
  return { add, result };
}
