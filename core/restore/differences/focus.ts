// Decides what the list preselects: only what the user has pointed at.
import type { KeyPath } from "#core/engine/archive/changes/index.ts";
import { shortKey } from "#core/engine/archive/contents-index/index.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import { isAclKind } from "#core/restore/partial/contract.ts";
import type { RecordFacts } from "./record-facts.ts";

/** `id`: a key's bytes in base64url, or a record's identity. */
export type RecordTest = (kind: string, id: string) => boolean;
export type Focus = { isWithin: RecordTest; hasChangedSince: RecordTest };

/** The value of `within` for some folders, keys and record types. */
export const toWithin = (
  keyPaths: readonly Pick<KeyPath, "keyId" | "isFolder">[],
  kinds: readonly string[] = [],
): string =>
  [
    ...keyPaths.map(({ keyId, isFolder }) => `${isFolder ? "prefix" : "key"}:${keyId}`),
    ...kinds.filter((kind) => kind !== "kv").map((kind) => `kind:${kind}`),
  ].join(",");

/** @throws AppError `invalid_input` */
export function parseWithin(within = ""): RecordTest {
  const tests = within.split(",").flatMap((part) => (part.trim() === "" ? [] : parsePart(part.trim())));
  return (kind, id) => tests.some((test) => test(kind, id));
}

function parsePart(part: string): RecordTest {
  const [, type, value = ""] = /^(prefix|key|kind):([\w-]*)$/.exec(part) ?? [];
  const bytes = Buffer.from(value, "base64url");
  const keyOf = (id: string) => Buffer.from(id, "base64url");
  if (type === "kind") return (kind) => kind === value;
  if (type === "key")
    return (kind, id) => kind === "kv" && (id === value || bytes.equals(shortKey(keyOf(id))));
  if (type === "prefix")
    return (kind, id) => kind === "kv" && bytes.equals(keyOf(id).subarray(0, bytes.length));
  const userMessage = "Each part must be prefix:ID, key:ID or kind:TYPE. An ID is a name in base64url.";
  throw new AppError({ code: "invalid_input", field: "within", userMessage });
}

/** Deletions and old permissions can do harm that an undo doesn't repair, so only a user selects them. */
export function isPreselected(
  { kind, id, change }: DifferenceLine,
  facts: Pick<RecordFacts, "identityNow" | "deletesItems"> | undefined,
  { isWithin, hasChangedSince }: Focus,
): boolean {
  if (change === "added" || facts?.deletesItems || isAclKind(kind) || !isWithin(kind, id)) return false;
  return ![id, facts?.identityNow ?? id].some((one) => hasChangedSince(kind, one));
}
