import type { Difference, DifferenceChange, KvSide, RecordSide } from "#core/engine/archive/compare/index.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { formatBinaryBytes } from "../terminal/numbers.ts";
import type { DifferenceValues } from "./values.ts";
import { formatDifferenceValues, toJsonValues } from "./values-text.ts";

/** A difference, with its values if they were requested. */
export type FullDifference = { readonly difference: Difference; readonly values: DifferenceValues | null };

const signs: { readonly [change in DifferenceChange]: string } = {
  added: "+",
  changed: "~",
  removed: "-",
  touched: "=",
};

/** "~ kv  app/config  value 12 B → 14 B", followed by the values if they were requested. */
export function formatDifference({ difference, values }: FullDifference): string {
  const { change, kind } = difference;
  const line =
    `${signs[change]} ${kind.padEnd(16)} ${formatRecordName(difference)}  ${describeChange(difference)}`.trimEnd();
  return `${line}\n${values === null ? "" : formatDifferenceValues(difference, values)}`;
}

function formatRecordName(difference: Difference): string {
  if (difference.kind !== "kv") return escapeForTerminal(difference.identity);
  const { partition, namespace } = difference;
  const ns = [partition && `partition=${partition}`, namespace && `namespace=${namespace}`]
    .filter((part) => part !== "")
    .join(" ");
  const key = escapeForTerminal(Buffer.from(difference.key).toString("utf8"));
  return ns === "" ? key : `[${escapeForTerminal(ns)}] ${key}`;
}

function describeChange(difference: Difference): string {
  if (difference.change === "touched") return "rewritten unchanged";
  if (difference.kind !== "kv") return difference.byConsul?.text ?? (difference.churn ? "churn" : "");
  const { before, after, parts } = difference;
  const formatValueSize = (side: KvSide) => formatBinaryBytes(side.valueBytes);
  if (before === null || after === null)
    return before ? formatValueSize(before) : after ? formatValueSize(after) : "";
  const sizes = parts.map((part) => {
    if (part === "value") return `value ${formatValueSize(before)} → ${formatValueSize(after)}`;
    if (part === "session")
      return `session ${formatSession(before.session)} → ${formatSession(after.session)}`;
    return `${part} ${before[part]} → ${after[part]}`;
  });
  return sizes.join(", ");
}

function formatSession(text: string): string {
  return text === "" ? "none" : escapeForTerminal(text);
}

/** For programs: the key as text and as `keyId`, its exact bytes in base64url. */
export function toJsonDifference({ difference, values }: FullDifference): object {
  const { kind, change, churn, before, after } = difference;
  const sides = { before: before && toJsonSide(before), after: after && toJsonSide(after) };
  const jsonValues = values === null ? {} : toJsonValues(values);
  if (difference.kind !== "kv") {
    const { typeName, identity, byConsul } = difference;
    return {
      kind,
      typeName,
      identity,
      change,
      churn,
      ...(byConsul && { byConsul }),
      ...sides,
      ...jsonValues,
    };
  }
  const { partition, namespace, parts } = difference;
  const key = Buffer.from(difference.key);
  return {
    kind,
    key: key.toString("utf8"),
    keyId: key.toString("base64url"),
    ...(partition !== "" && { partition }),
    ...(namespace !== "" && { namespace }),
    change,
    churn,
    parts,
    ...sides,
    ...jsonValues,
  };
}

/** Flags have 64 bits, more than a number of JSON keeps. */
function toJsonSide({ type: _, offset: __, ...side }: KvSide | RecordSide): object {
  return "flags" in side ? { ...side, flags: String(side.flags) } : side;
}
