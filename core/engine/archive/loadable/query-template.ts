import { getMapField, getTextField } from "../records/identity.ts";
import { isRecordFields } from "../records/msgpack-reader.ts";
import type { DecodedFieldValue, RecordFields } from "../records/visitor.ts";

const knownType = "name_prefix_match";
/** The names that an interpolation can use. */
const knownNames = new Set([
  "name.full",
  "name.prefix",
  "name.suffix",
  "agent.segment",
  "match",
  "true",
  "false",
]);

/**
 * Consul compiles a prepared query with a template: its regular expression and every text of its service. This only
 * finds certain errors. Complete parsers for queries that no Consul would have stored aren't worth their size.
 */
export function findTemplateFault(query: RecordFields): "query-template-type" | "query-template" | null {
  const template = getMapField(query, "Template");
  const type = getTextField(template, "Type");
  if (type === "") {
    return null;
  }
  if (type !== knownType) {
    return "query-template-type";
  }
  const isGood =
    isGoCompatibleRegexp(getTextField(template, "Regexp")) &&
    collectStrings(query.Service).every(hasValidInterpolations);
  return isGood ? null : "query-template";
}

function collectStrings(value: DecodedFieldValue | undefined): string[] {
  if (typeof value === "string") {
    return [value];
  }
  if (Array.isArray(value)) {
    return value.flatMap(collectStrings);
  }
  return isRecordFields(value) ? Object.values(value).flatMap(collectStrings) : [];
}

/** Go's expressions have no look-around, no atomic groups and no back references. */
function isGoCompatibleRegexp(expression: string): boolean {
  if (/\\[1-9]/.test(expression.replaceAll("\\\\", ""))) {
    return false;
  }
  const bare = expression.replace(/\\./gs, "").replace(/\[\^?\]?[^\]]*\]/g, "");
  return !/\(\?(?:[=!>]|<[=!])/.test(bare);
}

/**
 * Whether each `${` has its `}` with known names in between. `$${` is an escape. Quoted texts can contain both again.
 */
export function hasValidInterpolations(text: string): boolean {
  let depth = 0;
  let isQuoted = false;
  let code = "";
  for (let at = 0; at < text.length; at++) {
    const two = text.slice(at, at + 2);
    if (depth === 0) {
      if (text.startsWith("$${", at)) at += 2;
      else if (two === "${") {
        depth = 1;
        at += 1;
      }
      continue;
    }
    // The contents of a quoted text aren't checked.
    if (isQuoted && two[0] === "\\") at += 1;
    else if (two[0] === '"') isQuoted = !isQuoted;
    else if (isQuoted) continue;
    else if (two[0] === "}") depth = 0;
    else code += two[0];
    if (depth === 0) code += " ";
  }
  return depth === 0 && (code.match(/[a-z_][\w.-]*/gi) ?? []).every((name) => knownNames.has(name));
}
