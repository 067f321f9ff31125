// Judges the names and values inside a file, such as `password` and `hunter2` in `password: hunter2`. Browser-safe.
import { BoundedMemo } from "./bounded-memo.ts";
import { findCredentialNameRule } from "./credential-rule.ts";
import { harmlessEndings } from "./credential-rules.ts";
import { splitIntoLowercaseParts } from "./split-name.ts";

/**
 * What a name says about its value. `group`: it is secret, and so are the values below it, as in `credentials:`.
 * `secret`: only a value of its own is, because `token-service:` is followed by that service's settings. `description`:
 * it stays readable even in a group, like `username`.
 */
type LabelKind = "group" | "secret" | "description" | "other";

/** Files have many settings about a secret, such as `token-uri` and `secretName`. A password in them is still found. */
const describingEndings: ReadonlySet<string> = new Set([
  ...harmlessEndings,
  ...["url", "uri", "host", "port", "file", "path", "dir", "directory", "location", "arn", "ref", "region"],
  ...["name", "user", "username", "issuer", "audience", "header", "prefix", "scope", "scopes", "label"],
  ...[
    "provider",
    "method",
    "mode",
    "class",
    "format",
    "version",
    "encryption",
    "encoder",
    "validators",
    "description",
  ],
  ...["validity", "lifespan", "duration", "ms", "seconds", "minutes", "hours", "days"],
]);

/** Too ordinary for the name of a key, but in a file they are a password or Consul's gossip key. */
const secretSettings: readonly string[] = ["pass", "encrypt", "requirepass", "masterauth"];

const labelKinds = new BoundedMemo((label: string): LabelKind => {
  if (describingEndings.has(splitIntoLowercaseParts(label).at(-1) ?? "")) return "description";
  // `spring.datasource.password`, `Smtp:Password` and `SMTP__PASSWORD` are paths.
  const [name = "", parent = ""] = label.split(/[.:]|__/).reverse();
  if (isSecretGroupName(name)) return "group";
  if (findCredentialNameRule(name) !== null || secretSettings.includes(name.toLowerCase())) return "secret";
  if (parent === "") return "other";
  const isSplitName =
    findCredentialNameRule(parent) === null && findCredentialNameRule(`${parent}_${name}`) !== null;
  return isSplitName || isSecretGroupName(parent) ? "secret" : "other";
});

function isSecretGroupName(name: string): boolean {
  const lastWord = splitIntoLowercaseParts(name).at(-1) ?? "";
  return (
    findCredentialNameRule(name) !== null &&
    (lastWord === "keys" || findCredentialNameRule(lastWord) !== null)
  );
}

/** Longer texts are no names, and would fill the cache. */
export const secretLabelCharsMax = 200;

export function classifyLabel(label: string): LabelKind {
  return labelKinds.get(label.slice(-secretLabelCharsMax));
}

/** Whether the value of a name is secret. */
export function isSecretLabel(kind: LabelKind, isInGroup: boolean): boolean {
  return kind === "other" ? isInGroup : kind !== "description";
}

/** `${DB_PASSWORD}`, `$DB_PASSWORD`, `{{ key "x" }}` and their like. A default, as in `${NAME:x}`, can be the secret. */
const reference =
  /^(?:\$\{[\w./-]+:?\}|\$[A-Z]+(?:_[A-Z]+)*|\$\(\w+\)|%\w+%|\{\{.*\}\}|<%.*%>|(?:var|local|data)\.[\w.]+)$/;
/** Code that reads a variable, and a parameter of an SQL statement. */
const lookup =
  /^(?:(?:os\.environ(?:\.get)?|os\.getenv|getenv|ENV(?:\.fetch)?|env)[[(]["']\w+["'][\])]|process\.env\.\w+|:[a-z_]+)[,;]?$/;
/** As in a translation: "Forgot your password?" */
const sentence = /^\p{Lu}\p{Ll}*(?:,? [\p{L}']+){2,}[.?]$/u;
const filePath = /^(?:classpath:|file:|\.{0,2}\/)[\w./-]*\.[a-z]\w{1,7}$|^\/(?:etc|run|var|opt)\/[\w./-]+$/;
const switchWord = /^(?:true|false|yes|no|on|off|none|null|nil|~|\[\]|\{\})$/i;
const quantity = /^-?\d{1,9}(?:\.\d+)?(?:ms|[smhd])?$/;
const passwordLabel = /(?:pass(?:word|wd|code|phrase)?|pwd?|secret)$/i;
/** No reference or path is longer. The limit keeps their patterns quick. */
const harmlessCharsMax = 300;

/** Whether a text only says where the secret comes from. */
export function isReference(value: string): boolean {
  return value.length <= harmlessCharsMax && reference.test(value);
}

/** Whether a value is no secret although its name suggests one. A number only counts as a secret if it is a password. */
export function isHarmlessValue(label: string, value: string): boolean {
  if (value.length > harmlessCharsMax) return false;
  if (quantity.test(value)) return !passwordLabel.test(label);
  return (
    value === "" ||
    switchWord.test(value) ||
    isReference(value) ||
    [lookup, sentence, filePath].some((pattern) => pattern.test(value))
  );
}
