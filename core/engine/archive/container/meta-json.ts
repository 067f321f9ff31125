import { isRecord } from "#core/kernel/collections/is-record.ts";
import type { SnapshotMeta, SnapshotServer } from "../contract.ts";
import { ArchiveFormatError } from "../format-error.ts";

/**
 * Parses meta.json as raft.SnapshotMeta, slightly stricter than Go's decoder: the fields that identify a snapshot are
 * required, integers must be exact, and none of their keys can be repeated. Unknown fields are allowed, and so are
 * blanks around the value. `Peers`, `Configuration` and its servers can be null or missing: Go writes an empty slice as
 * null, and raft's version 0 has no configuration.
 *
 * @throws ArchiveFormatError META_INVALID
 */
export function parseSnapshotMeta(text: string): SnapshotMeta {
  const meta = parseObject(text);
  assertUniqueKeysAndIntegers(text);
  const version = requireInteger(meta, "Version");
  if (version !== 0 && version !== 1) {
    throw createInvalidMetaError(`Version is ${version}; raft restores versions 0 to 1.`);
  }
  const configuration = getOptional(meta, "Configuration");
  if (configuration !== null && !isRecord(configuration)) {
    throw createInvalidMetaError("Configuration isn't an object.");
  }
  return {
    version,
    id: requireString(meta, "ID"),
    index: requireInteger(meta, "Index"),
    term: requireInteger(meta, "Term"),
    peersBase64: parsePeers(meta),
    servers: configuration === null ? [] : parseServers(configuration),
    configurationIndex:
      getOptional(meta, "ConfigurationIndex") === null ? 0 : requireInteger(meta, "ConfigurationIndex"),
    sizeBytes: requireInteger(meta, "Size"),
  };
}

/** Decodes meta.json, or returns null if the bytes aren't UTF-8. */
export function decodeMetaText(bytes: Buffer): string | null {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

type JsonObject = { readonly [key: string]: unknown };

function parseObject(text: string): JsonObject {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw createInvalidMetaError(error instanceof Error ? `${error.message}.` : "It isn't valid JSON.");
  }
  if (!isRecord(value)) {
    throw createInvalidMetaError("It isn't a JSON object.");
  }
  return value;
}

const integerKeys = new Set(["Version", "Index", "Term", "ConfigurationIndex", "Size", "Suffrage"]);
const otherKeys = ["ID", "Peers", "Configuration", "Servers", "Address"];
const foldedKeys = new Set([...integerKeys, ...otherKeys].map((key) => key.toLowerCase()));

function assertUniqueKeysAndIntegers(text: string): void {
  const { scalars, repeatedKeys } = listJsonMembers(text);
  const repeated = repeatedKeys.find((key) => foldedKeys.has(key.toLowerCase()));
  if (repeated !== undefined) {
    throw createInvalidMetaError(`The key ${JSON.stringify(repeated)} appears twice.`);
  }
  for (const { key, literal } of scalars) {
    if (integerKeys.has(key) && /^-?\d/.test(literal) && !/^\d+$/.test(literal)) {
      throw createInvalidMetaError(`${key} is ${literal}, which isn't a whole number.`);
    }
  }
}

function getOptional(object: JsonObject, key: string): unknown {
  return Object.hasOwn(object, key) ? (object[key] ?? null) : null;
}

function requireInteger(object: JsonObject, key: string): number {
  const value = getOptional(object, key);
  if (typeof value !== "number") {
    throw createInvalidMetaError(value === null ? `${key} is missing.` : `${key} isn't a number.`);
  }
  if (!Number.isSafeInteger(value) || value < 0) {
    throw createInvalidMetaError(`${key} has an invalid value: ${value}.`);
  }
  return value;
}

function requireString(object: JsonObject, key: string): string {
  const value = getOptional(object, key);
  if (typeof value !== "string") {
    throw createInvalidMetaError(value === null ? `${key} is missing.` : `${key} isn't a string.`);
  }
  return value;
}

function parsePeers(meta: JsonObject): string | null {
  if (getOptional(meta, "Peers") === null) {
    return null;
  }
  const text = requireString(meta, "Peers");
  if (!/^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/.test(text)) {
    throw createInvalidMetaError("Peers is not base64.");
  }
  return text;
}

const suffrages = ["voter", "nonvoter", "staging"] as const;

function parseServers(configuration: JsonObject): SnapshotServer[] {
  const list = getOptional(configuration, "Servers") ?? [];
  if (!Array.isArray(list)) {
    throw createInvalidMetaError("Configuration.Servers isn't an array.");
  }
  return list.map((server: unknown) => {
    if (!isRecord(server)) {
      throw createInvalidMetaError("A server in the configuration isn't an object.");
    }
    const suffrage = suffrages[requireInteger(server, "Suffrage")];
    if (suffrage === undefined) {
      throw createInvalidMetaError("A server's Suffrage is not 0, 1 or 2.");
    }
    return { suffrage, id: requireString(server, "ID"), address: requireString(server, "Address") };
  });
}

function createInvalidMetaError(reason: string): ArchiveFormatError {
  const text = `failed to decode snapshot metadata: ${reason}`;
  return new ArchiveFormatError("META_INVALID", text, { member: "meta.json" });
}

// JSON.parse hides how a number was written and whether a key exists twice. Go's decoder rejects integers like 1.0 and
// 1e3, and uses the last of two equal keys, whatever their case. A file must not have two meanings.

type JsonMember = { readonly key: string; readonly literal: string; readonly depth: number };

type JsonMembers = {
  /** Every `"key": literal` where the literal is a number, string, true, false or null, in order. */
  readonly scalars: readonly JsonMember[];
  /** The keys that an object has twice, letter case aside. */
  readonly repeatedKeys: readonly string[];
};

const token = /"(?:[^"\\]|\\.)*"|[{}[\]:,]|[^\s{}[\]:,"]+/g;

/** Lists the scalar members of a valid JSON text. For other texts, the result is meaningless. */
function listJsonMembers(text: string): JsonMembers {
  const scalars: JsonMember[] = [];
  const open: Set<string>[] = [];
  const repeatedKeys: string[] = [];
  let before = "";
  let key: string | null = null;
  for (const [part] of text.matchAll(token)) {
    if (part === "{" || part === "[") {
      open.push(new Set());
    } else if (part === "}" || part === "]") {
      open.pop();
    } else if (part === ":") {
      key = String(JSON.parse(before));
      const keys = open.at(-1);
      if (keys?.has(key.toLowerCase())) {
        repeatedKeys.push(key);
      }
      keys?.add(key.toLowerCase());
    } else if (part !== "," && key !== null && before === ":") {
      scalars.push({ key, literal: part, depth: open.length });
    }
    before = part;
  }
  return { scalars, repeatedKeys };
}
