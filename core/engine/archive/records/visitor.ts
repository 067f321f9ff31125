// The records that a reader of state.bin reports. Browser-safe: types and names only.

/** The kinds of records. A Register record is a node, a service or a check, depending on which part is set. */
export const recordKinds = [
  "node",
  "service",
  "check",
  "coordinate",
  "kv",
  "tombstone",
  "session",
  "acl-token",
  "acl-policy",
  "acl-role",
  "acl-binding-rule",
  "acl-auth-method",
  "acl-legacy",
  "prepared-query",
  "autopilot",
  "intention",
  "config-entry",
  "ca-root",
  "ca-provider-state",
  "ca-config",
  "index",
  "federation-state",
  "system-metadata",
  "service-virtual-ip",
  "free-virtual-ip",
  "peering",
  "peering-trust-bundle",
  "peering-secret",
  "resource",
  "chunking-state",
  "feature-gate",
  "namespace",
  "partition",
  "unknown",
] as const;
export type RecordKind = (typeof recordKinds)[number];

/**
 * A decoded value. Text is a string, bytes are a Uint8Array, an integer beyond 2^53 is a bigint, a time is ISO 8601 in
 * UTC with up to nine decimals (`zeroTime` if Go's time is not set), a duration is a number of nanoseconds. Text that
 * isn't UTF-8 is a Uint8Array. A map whose keys aren't strings is an array of [key, value] pairs. Objects have no
 * prototype, so a key named `__proto__` is a normal key.
 */
export type DecodedFieldValue =
  null | boolean | number | bigint | string | Uint8Array | readonly DecodedFieldValue[] | RecordFields;
export type RecordFields = { readonly [name: string]: DecodedFieldValue };

/** An unset time in Go, as in Consul's API. An optional time is null instead. */
export const zeroTime = "0001-01-01T00:00:00Z";

/** The position of a record in state.bin. Its type byte is at `offset` and included in `bytes`. */
type RecordRange = { readonly type: number; readonly offset: number; readonly bytes: number };

/** A KVS record. The object and its buffers are only valid during the call. */
export type KvRecord = RecordRange & {
  readonly key: Uint8Array;
  readonly valueBytes: number;
  /** null if Consul wrote nil, if values were not requested, or beyond the limit `recordBytesMax`. */
  readonly value: Uint8Array | null;
  readonly flags: bigint;
  readonly lockIndex: number;
  /** The session that holds the lock, or an empty string. */
  readonly session: string;
  readonly createIndex: number;
  readonly modifyIndex: number;
  /** Only Consul Enterprise sets these. A key is only unique within its partition and namespace. */
  readonly namespace: string;
  readonly partition: string;
};

/** Any other record. The visitor can keep its contents. */
export type OtherRecord = RecordRange & {
  /** Consul's name of the type, or `Unknown(N)`. */
  readonly typeName: string;
  readonly kind: RecordKind;
  /**
   * Unique among the records of this kind in a snapshot, and readable for users. Parts are joined by `/`. A partition,
   * namespace or peer other than the default comes first: `[partition=a namespace=b] web-1/api`. Never contains a
   * secret.
   */
  readonly identity: string;
  /**
   * With Consul's field names. A missing field means its zero value, because older versions write fewer fields. If a
   * record isn't a structure, its value has one name: `Updates` for coordinates, `Value` for unknown types.
   */
  readonly fields: RecordFields;
};

/** Called in the order of state.bin. An error that a visitor throws ends the reading. */
export type RecordVisitor = {
  readonly kv?: (record: KvRecord) => void;
  /** `raw` contains the record's own bytes for `decodeStateRecord`. It is only valid during the call. */
  readonly other?: (record: OtherRecord, raw?: Uint8Array) => void;
  /**
   * Gets each record before `other`. If it returns true, the record isn't decoded and counts as valid, so the visitor
   * must know that the same one has been decoded before.
   */
  readonly recognizes?: (raw: Uint8Array, offset: number) => boolean;
};
