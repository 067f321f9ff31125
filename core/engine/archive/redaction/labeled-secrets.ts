// Finds the values with a secret's name in YAML, properties, shell, INI, TOML, HCL, XML and addresses. It doesn't parse
// these formats, because a value doesn't say which one it has, and can be broken or a template. Browser-safe.
import { holdsJwtKey, isPlainKeyName } from "./jwt-key.ts";
import {
  findIndentedBlock,
  findLabelIndent,
  findLabelValue,
  type Label,
  opensBlock,
} from "./label-values.ts";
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
  const isJwtKey = createJwtKeyMatcher(text);
  let groupEnd = 0;
  for (let label = findLabel(text, 0), next = 0; label !== null; label = findLabel(text, next)) {
    next = label.valueStart;
    const kind = isJwtKey(label) ? "secret" : classifyLabel(label.name);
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

/** Follows the nesting below a name like `jwt`, so it must get all names of the text in their order. */
function createJwtKeyMatcher(text: string): (label: Label) => boolean {
  const parents: { indent: number; isJwt: boolean }[] = [];
  return (label) => {
    if (parents.length === 0 && !holdsJwtKey(label.name, false)) return false;
    const indent = findLabelIndent(text, label);
    while (indent !== null && (parents.at(-1)?.indent ?? -1) >= indent) parents.pop();
    const isBelowJwt = parents.at(-1)?.isJwt === true;
    // A block that starts inside a line, as in `{jwt: {key: x}}`, ends with that line.
    if (opensBlock(text, label))
      parents.push({
        indent: indent ?? Number.POSITIVE_INFINITY,
        isJwt: holdsJwtKey(label.name, isBelowJwt),
      });
    return isBelowJwt && isPlainKeyName(label.name);
  };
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
