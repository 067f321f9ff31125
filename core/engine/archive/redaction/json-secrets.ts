// Finds the secrets in valid JSON. Each lies inside one string and between its escapes, so masked JSON stays JSON.
// Browser-safe.
import { holdsJwtKey, isPlainKeyName } from "./jwt-key.ts";
import { classifyLabel, isHarmlessValue, isSecretLabel } from "./secret-labels.ts";
import type { TextSpan } from "./secret-shapes.ts";

/** An object or a list that is open. A list has the name under which it stands. */
type Container = {
  readonly isList: boolean;
  readonly isInGroup: boolean;
  readonly isJwt: boolean;
  name: string;
  /** In `{"name": "DB_PASSWORD", "value": "x"}`, the name that `value` stands for. */
  pairName: string;
};

export function isJson(text: string): boolean {
  if (!/^\s*[{[]/.test(text)) return false;
  try {
    JSON.parse(text.trimStart());
    return true;
  } catch {
    return false;
  }
}

/** @param findInString searches a string with a harmless name, which can be an address or a whole file */
export function findJsonSecrets(json: string, findInString: (text: string) => TextSpan[]): TextSpan[] {
  const spans: TextSpan[] = [];
  const parents: Container[] = [];
  let container: Container = { isList: true, isInGroup: false, isJwt: false, name: "", pairName: "" };
  let expectsName = false;
  for (let position = 0; position < json.length; position += 1) {
    const character = json[position];
    if (character === "{" || character === "[") {
      parents.push(container);
      container = openContainer(container, character === "[");
    } else if (character === "}" || character === "]") container = parents.pop() ?? container;
    if (character === "{" || character === ",") expectsName = !container.isList;
    if (character !== '"') continue;

    const { text, offsets, end } = readString(json, position + 1);
    const isSecret = !expectsName && isSecretValue(container, text);
    const toOffset = (index: number): number => offsets?.[index] ?? position + 1 + index;
    if (isSecret) spans.push([position + 1, end]);
    else for (const [from, to] of findInString(text)) spans.push([toOffset(from), toOffset(to)]);
    if (expectsName) container.name = text;
    else if (/^(?:name|key)$/i.test(container.name)) container.pairName = text;
    expectsName = false;
    position = end;
  }
  return spans;
}

function openContainer(parent: Container, isList: boolean): Container {
  const isInGroup = parent.isInGroup || classifyLabel(parent.name) === "group";
  const isJwt = parent.isList ? parent.isJwt : holdsJwtKey(parent.name, parent.isJwt);
  return { isList, isInGroup, isJwt, name: isList ? parent.name : "", pairName: "" };
}

function isSecretValue({ name, pairName, isInGroup, isJwt }: Container, text: string): boolean {
  const label = /^value$/i.test(name) ? pairName : name;
  const kind = isJwt && isPlainKeyName(name) ? "secret" : classifyLabel(label);
  return isSecretLabel(kind, isInGroup) && !isHarmlessValue(label, text);
}

const escapes: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t", b: "\b", f: "\f" };

/** @returns `offsets` has the position of each character and of the end, and is null for a string without escapes */
function readString(json: string, start: number): { text: string; offsets: number[] | null; end: number } {
  const plain = json.slice(start, json.indexOf('"', start));
  if (!plain.includes("\\")) return { text: plain, offsets: null, end: start + plain.length };
  const characters: string[] = [];
  const offsets: number[] = [];
  let end = start;
  while (json[end] !== '"') {
    const written = json.slice(end, end + (json[end] !== "\\" ? 1 : json[end + 1] === "u" ? 6 : 2));
    offsets.push(end);
    characters.push(unescapeCharacter(written));
    end += written.length;
  }
  offsets.push(end);
  return { text: characters.join(""), offsets, end };
}

function unescapeCharacter(written: string): string {
  if (written.length === 1) return written;
  if (written.length === 6) return String.fromCharCode(Number.parseInt(written.slice(2), 16));
  return escapes[written.slice(1)] ?? written.slice(1);
}
