// Finds the values with a secret's name in YAML, properties, shell, INI, TOML, HCL, XML and addresses. It doesn't parse
// these formats, because a value doesn't say which one it has, and can be broken or a template. Browser-safe.
import { findIndentedBlock, findLabelValue, type Label } from "./label-values.ts";
import { classifyLabel, isHarmlessValue, isSecretLabel, secretLabelCharsMax } from "./secret-labels.ts";
import type { TextSpan } from "./secret-shapes.ts";

const name = String.raw`[\w.-]{1,${secretLabelCharsMax}}`;
/** `name:`, `name =`, `"name":`, `name[0]=`, `name {`, `<name>`, and Redis's `requirepass `. */
const labelPattern = new RegExp(
  String.raw`(?<![\w.-])(${name})(?:(?:\[\d{1,9}\])?\\?["']?\]?[ \t]*(=>|:=|[:=])|[ \t]+(?=\{)|(>)|(?<=requirepass|masterauth)[ \t])[ \t]*`,
  "g",
);
/** The rest of a pair such as `name: DB_PASSWORD, value: x`, `key="Password" value="x"` or `name="password">x<`. */
const pairPattern = new RegExp(
  String.raw`["']?((?:${name}:){0,3}${name})["']?(?:,?\s{1,200}["']?value["']?[ \t]*([:=])|(?:</\w+)?(>)(?:\s{0,200}<value>)?)[ \t]*`,
  "iy",
);

/** The spans can be empty, and can overlap. */
export function findLabeledSecrets(text: string): TextSpan[] {
  const spans: TextSpan[] = [];
  let groupEnd = 0;
  for (let label = findLabel(text, 0), next = 0; label !== null; label = findLabel(text, next)) {
    next = label.valueStart;
    const kind = classifyLabel(label.name);
    const isInGroup = label.start < groupEnd;
    if (!isSecretLabel(kind, isInGroup)) continue;
    const value = findLabelValue(text, label);
    if (value !== null) {
      if (!isHarmlessValue(label.name, text.slice(...value))) spans.push(value);
      next = Math.max(next, value[1]);
    } else if (!isInGroup) {
      const block = findIndentedBlock(text, label, kind === "group");
      if (block === null) continue;
      for (const item of block.items) if (!isHarmlessValue(label.name, text.slice(...item))) spans.push(item);
      groupEnd = block.end;
    }
  }
  return spans;
}

function findLabel(text: string, from: number): Label | null {
  labelPattern.lastIndex = from;
  for (let match = labelPattern.exec(text); match !== null; match = labelPattern.exec(text)) {
    const label = toLabel(match, match.index);
    if (!isRealLabel(text, label)) continue;
    pairPattern.lastIndex = label.valueStart;
    const pair = /^(?:name|key)$/i.test(label.name) ? pairPattern.exec(text) : null;
    if (pair === null) return label;
    // The word `value` starts the line that has the value.
    return toLabel(pair, pair.index + Math.max(0, pair[0].toLowerCase().lastIndexOf("value")));
  }
  return null;
}

function toLabel(match: RegExpExecArray, start: number): Label {
  const separator = match[2] ?? match[3] ?? "";
  return { name: match[1] ?? "", start, separator, valueStart: match.index + match[0].length };
}

/** `token-service:8080` is an address, `arn:secret:x` is one name, and `</password>` ends an element. */
function isRealLabel(text: string, { start, separator, valueStart }: Label): boolean {
  const before = text[start - 1] ?? "";
  if (separator === ">") return /<(?:\w+:)?$/.test(text.slice(Math.max(0, start - 20), start));
  if (separator !== ":" || text[valueStart - 1] !== ":" || /["']/.test(text[valueStart - 2] ?? ""))
    return true;
  return !/[/@:]/.test(before) && !/[\d/:]/.test(text[valueStart] ?? "");
}
