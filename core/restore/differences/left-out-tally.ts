import { getRecordKindLabels } from "#core/engine/archive/names.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import type { ChangeRelation, DifferenceList, LeftOutReason } from "./contract.ts";
import { decodeDifferenceKey, toRestorableKind } from "./left-out.ts";
import { createReturnedRecordCollector } from "./returned-records.ts";

/** `lostLine`: the datacenter went back, and this difference may be one of its lost writes. */
export type LeftOutDifference = {
  reason: LeftOutReason;
  relation?: ChangeRelation;
  lostLine?: DifferenceLine;
};

const namesMax = 10;
const tokensMax = 200;
/** The ID ends up in a shell command. */
const accessorId = /^[\da-f-]{36}$/i;

/** Whether its owner writes it again. Nobody does that for an external service. */
function isRecreatedAutomatically(reason: LeftOutReason, line: DifferenceLine): boolean {
  if (reason === "catalog") return line.kind !== "service" || line.id.endsWith("/consul");
  if (reason === "vault") return /(^|\/)core\/(leader\/|lock$)/.test(decodeDifferenceKey(line));
  return reason === "locks" || reason === "replicated";
}

/** Counts what the list leaves out, and names the lost writes among it. */
export function createLeftOutTally(formatLabel: (line: DifferenceLine) => string, showsAccident = false) {
  const entries = new Map<LeftOutReason, DifferenceList["leftOut"][number]>();
  const returnedTokens: NonNullable<DifferenceList["returnedTokens"]> = [];
  const returnedRecords = createReturnedRecordCollector(formatLabel);
  return {
    add({ reason, lostLine: line }: LeftOutDifference): void {
      const entry = entries.getOrInsertComputed(reason, () => ({ reason, count: 0 }));
      entry.count += 1;
      if (line === undefined || isRecreatedAutomatically(reason, line)) return;
      if (reason === "returned") {
        returnedRecords.add(line);
        return;
      }
      const isToken = line.kind === "acl-token" && line.change === "added" && reason !== "unsupported";
      if (isToken && accessorId.test(line.id) && returnedTokens.length < tokensMax) {
        returnedTokens.push({ label: formatLabel(line), command: `consul acl token delete -id ${line.id}` });
        return;
      }
      const hasName = reason === "catalog" || toRestorableKind(line) !== undefined;
      const name = hasName ? formatLabel(line) : getRecordKindLabels(line.kind, line.typeName).title;
      entry.lost ??= { count: 0, names: [] };
      entry.lost.count += 1;
      if (entry.lost.names.length < namesMax) entry.lost.names.push(name);
    },
    result: (): Omit<DifferenceList, "groups"> => ({
      leftOut: [...entries.values()],
      ...(returnedTokens.length > 0 && { returnedTokens }),
      ...(showsAccident && { accident: returnedRecords.result }),
    }),
  };
}
