import { getIndexFacts } from "#core/engine/archive/changes/index.ts";
import { classifyValueBytes } from "#core/engine/archive/compare/index.ts";
import type {
  ContentsIndex,
  IndexedKvEntry,
  IndexedRecord,
  KvChild,
} from "#core/engine/archive/contents-index/index.ts";
import { type Inspection, type RecordFields, toPlainFields } from "#core/engine/archive/index.ts";
import { findCredentialRule, isRedactedValue } from "#core/engine/archive/redaction/index.ts";
import { createFingerprinter } from "#core/engine/archive/thread/index.ts";
import { createFieldError } from "#core/kernel/errors.ts";
import { createConfirmationRequiredError } from "#core/platform/access/index.ts";
import {
  type ContentsSummary,
  formatNamespace,
  isNamespacedKeyId,
  isOutsideDefaultNamespace,
  type KeyChild,
  type KeyEntry,
  type KeyValue,
  type RecordRow,
  type RevealedValue,
  shownValueBytesMax,
} from "./contract.ts";
import type { Disclosure } from "./disclosure.ts";
import { containsSecret, maskValue } from "./masked-value.ts";

export function toContentsSummary(id: string, index: ContentsIndex): ContentsSummary {
  const inspection = index.facts.inspection as unknown as Inspection;
  const { hasVault, vaultPaths } = getIndexFacts(index);
  return {
    id,
    lastIndex: index.facts.lastIndex,
    stateBytes: inspection.stateBytes,
    edition: inspection.edition,
    consulVersions: [...inspection.serverVersions.names],
    datacenters: [...inspection.datacenters.names],
    clusterId: inspection.clusterId,
    types: inspection.types.map(({ type, name, count, bytes }) => ({ type, name, count, bytes })),
    kinds: index.kinds().map(({ kind, count, bytes }) => ({ kind, count, bytes })),
    keys: inspection.kv.count,
    valueBytes: inspection.kv.valueBytes,
    vaultPaths: hasVault === false ? [] : (vaultPaths?.slice() ?? null),
  };
}

export function toKeyEntry(entry: Omit<IndexedKvEntry, "valueIsNil">): KeyEntry {
  const { keyId, text, isUtf8, valueBytes, flags, lockIndex, session, createIndex, modifyIndex } = entry;
  const { partition, namespace } = entry;
  return {
    keyId,
    text,
    isUtf8,
    valueBytes,
    flags: String(flags),
    lockIndex,
    session,
    createIndex,
    modifyIndex,
    closed: findCredentialRule(text),
    ...(isOutsideDefaultNamespace(entry) || isNamespacedKeyId(keyId) ? { partition, namespace } : {}),
  };
}

export function toKeyChild(child: KvChild): KeyChild {
  const { name, path, isFolder, keys, valueBytes, entry } = child;
  return {
    name,
    path: { keyId: path.keyId, text: path.text, isUtf8: path.isUtf8 },
    isFolder,
    keys,
    valueBytes,
    entry: entry === undefined ? null : toKeyEntry(entry),
  };
}

export function toContentsRecordRow({ kind, identity, typeName, bytes, fields }: IndexedRecord): RecordRow {
  return {
    kind,
    identity,
    typeName,
    bytes,
    fields: toPlainFields(fields),
    hasSecrets: hasRedactedValue(fields),
  };
}

/**
 * A value for an answer. It is redacted as a whole if its name requires that, unless it is revealed.
 * @throws AppError `confirmation_required`
 */
export function toKeyValue<Entry extends Pick<KeyEntry, "closed">>(
  entry: Entry,
  value: Uint8Array | null,
  fingerprintKey: string,
  disclosure: Disclosure,
): { entry: Entry; value: KeyValue["value"] } {
  const bytes = value ?? new Uint8Array();
  const computeFingerprint = createFingerprinter(fingerprintKey);
  if (entry.closed !== null && disclosure !== "revealed") {
    const fingerprint = computeFingerprint(bytes);
    return { entry, value: { state: "closed", rule: entry.closed, bytes: bytes.length, fingerprint } };
  }
  if (disclosure === "unconfirmed" && containsSecret(bytes)) throw createConfirmationRequiredError();
  const masked = disclosure === "masked" ? maskValue(bytes, computeFingerprint) : null;
  return { entry, value: masked ?? { state: "open", ...toRevealedValue(value) } };
}

export function toRevealedValue(value: Uint8Array | null): RevealedValue {
  const bytes = value ?? new Uint8Array();
  const shownBytes = bytes.subarray(0, shownValueBytesMax);
  const isCut = shownBytes.length < bytes.length;
  return {
    base64: Buffer.from(shownBytes).toString("base64"),
    isCut,
    isNil: value === null,
    form: classifyValueBytes(shownBytes),
  };
}

/** The key's ID, from an input that has either its text or its ID. */
export function resolveKeyId({ key, keyId }: { key?: string; keyId?: string }): string {
  const id = key === undefined ? keyId : Buffer.from(key).toString("base64url");
  if (id !== undefined) return id;
  throw createFieldError("key", "Specify the key with key or keyId.");
}

/** For the audit log. The operation itself rejects invalid IDs. */
export function formatKeyLabel(keyId: string): string {
  const [id = "", ns] = keyId.split(".").map((part) => Buffer.from(part, "base64url").toString("utf8"));
  const text = id.length > 200 ? `${id.slice(0, 200)}…` : id;
  if (ns === undefined) return text;
  const [partition, namespace] = ns.split("/");
  return `${text} (${formatNamespace({ partition, namespace })})`;
}

/** For the audit log. */
export const formatFolderLabel = (path: string): string =>
  `folder ${formatKeyLabel(resolveKeyId({ key: path }))}`;

function hasRedactedValue(value: unknown): boolean {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return false;
  if (isRedactedValue(value)) return true;
  return Object.values(value as RecordFields).some(hasRedactedValue);
}
