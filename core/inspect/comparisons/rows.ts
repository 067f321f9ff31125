import { toShortName } from "#core/engine/archive/contents-index/index.ts";
import { findCredentialRule } from "#core/engine/archive/redaction/index.ts";
import type { DifferenceLine, LineSide } from "#core/engine/archive/thread/index.ts";
import { formatNamespace, isOutsideDefaultNamespace } from "#core/inspect/contents/contract.ts";
import type { DifferenceRow } from "./contract.ts";

export function toDifferenceRow(line: DifferenceLine): DifferenceRow {
  const [partition, namespace] = line.ns.split("/");
  const nameFields =
    line.kind === "kv"
      ? toKeyRow(line.id, { partition, namespace })
      : { key: `${line.kind}:${line.id}`, label: line.id, name: null, closed: null };
  return {
    key: nameFields.key,
    kind: line.kind,
    typeName: line.typeName,
    label: nameFields.label,
    name: nameFields.name,
    change: line.change,
    churn: line.churn,
    parts: [...line.parts],
    closed: nameFields.closed,
    before: toSide(line.before),
    after: toSide(line.after),
    byConsul: line.byConsul ?? null,
  };
}

/** How a row names a key. */
export function toKeyRow(
  keyId: string,
  within: Parameters<typeof isOutsideDefaultNamespace>[0],
): Pick<DifferenceRow, "key" | "label" | "name" | "closed"> {
  const name = toShortName(keyId);
  const ns = isOutsideDefaultNamespace(within) ? ` (${formatNamespace(within)})` : "";
  return {
    key: `kv:${name.keyId}${ns}`,
    label: `${name.text}${ns}`,
    name,
    closed: findCredentialRule(name.text),
  };
}

function toSide(side: LineSide | null) {
  return side === null ? null : { bytes: side.valueBytes ?? side.bytes, modifyIndex: side.modifyIndex };
}
