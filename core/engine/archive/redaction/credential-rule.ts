// Browser-safe: don't import node: modules here.
import {
  harmlessEndings,
  harmlessKeys,
  keyFolders,
  secretFileEndings,
  secretFileNames,
  secretFolders,
  secretUrlOwners,
  vaultNames,
  type WordRule,
  wordRules,
} from "./credential-rules.ts";
import { isJwtKeyPath } from "./jwt-key.ts";
import { splitIntoLowercaseParts } from "./split-name.ts";

/**
 * Returns the pattern that redacts the value of a KV key by default, like `*_key` or `secrets/*`, or null if the name
 * doesn't look like a credential. Case-insensitive. It only checks whole words of the name, so a credential with a
 * harmless name stays visible, and a harmless value with a suspicious name is redacted.
 */
export function findCredentialRule(name: string): string | null {
  // The part that was left out of a long name may be the one that shows a credential.
  if (/…\[shortened: \d+ bytes, \w+\]$/.test(name.slice(-96))) return "*…[shortened*]";
  const segments = name.split("/").filter((segment) => segment !== "");
  return (
    findFolderRule(segments.map((segment) => segment.toLowerCase())) ??
    (isJwtKeyPath(segments) ? "jwt/key" : findCredentialNameRule(segments.at(-1) ?? ""))
  );
}

/** The same for a single name that isn't a path: a field, a label, a header. */
export function findCredentialNameRule(name: string): string | null {
  const lower = name.toLowerCase();
  if (secretFileNames.includes(lower)) return lower;
  const words = splitIntoLowercaseParts(name);
  const ending = secretFileEndings.find((extension) => lower.endsWith(`.${extension}`));
  if (ending !== undefined) return words.some(isPublic) ? null : `*.${ending}`;
  if (harmlessEndings.includes(words.at(-1) ?? "")) return null;
  const isUrl = ["url", "uri"].includes(words.at(-1) ?? "") && secretUrlOwners.includes(words.at(-2) ?? "");
  if (isUrl) return `*${words.at(-2)}_${words.at(-1)}`;
  // Names with capitals are split in two ways, because "APIkey" can be two words or one.
  const together = splitIntoLowercaseParts(lower);
  return wordRules.find((rule) => matchesRule(rule, words) || matchesRule(rule, together))?.glob ?? null;
}

/** @param segments of the path in lower case; the last one is the key's own name */
function findFolderRule(segments: readonly string[]): string | null {
  if (segments.length < 2) return null;
  // Vault's storage backend. Its values are encrypted and useless to readers, and its own keys are among them.
  if (splitIntoLowercaseParts(segments[0] ?? "").includes("vault")) return `${segments[0]}/*`;
  const folder = segments.slice(0, -1).find((segment) => secretFolders.includes(segment));
  if (folder !== undefined) return `${folder}/*`;
  const [parent = "", name = ""] = segments.slice(-2);
  if (name === "key" && keyFolders.includes(parent)) return `${parent}/key`;
  if (name === "pass" || name === "auth") return `*/${name}`;
  if (parent === "core" && vaultNames.includes(name)) return `core/${name}`;
  return null;
}

function matchesRule(rule: WordRule, words: readonly string[]): boolean {
  if (isKeyRule(rule) && isHarmlessKey(words)) return false;
  const last = words.at(-1) ?? "";
  return (
    words.some((word) => rule.word?.includes(word) || rule.ending?.some((ending) => word.endsWith(ending))) ||
    (words.length > 1 && (rule.last?.includes(last) ?? false)) ||
    (rule.sequence?.some((sequence) => isSubsequence(sequence, words)) ?? false)
  );
}

function isKeyRule(rule: WordRule): boolean {
  return rule.glob.includes("key") && rule.glob !== "*keytab*";
}

/** "public_key", "cache_key"; but not "public_api_key_secret", which other rules match. */
function isHarmlessKey(words: readonly string[]): boolean {
  const at = words.findIndex((word) => word === "key" || word === "keys");
  return at > 0 && harmlessKeys.includes(words[at - 1] ?? "");
}

function isPublic(word: string): boolean {
  return word === "public" || word === "pub";
}

function isSubsequence(sequence: readonly string[], words: readonly string[]): boolean {
  let at = 0;
  for (const word of words) if (word === sequence[at]) at += 1;
  return at === sequence.length;
}
