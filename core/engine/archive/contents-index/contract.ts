// The results of an index, in types that the browser can share. Don't import node: modules here.
import type { RecordFields, RecordKind } from "../records/visitor.ts";

type JsonValue =
  null | boolean | number | string | readonly JsonValue[] | { readonly [name: string]: JsonValue };

/** Facts about the archive that are known after reading it. More can be added. */
export type ContentsFacts = {
  /** SHA-256 of state.bin in lower-case hex. It binds the index to its archive. */
  readonly stateSha256: string;
  /** The raft index in state.bin's header. */
  readonly lastIndex: number;
  readonly [name: string]: JsonValue;
};

export type KindCount = {
  readonly kind: RecordKind;
  readonly count: number;
  /** Bytes in state.bin, type bytes included. */
  readonly bytes: number;
};

/** Keys consist of bytes. A string means its UTF-8. For bytes that aren't UTF-8, use the ID. */
export type IndexedKeyName = {
  /**
   * The key's bytes in base64url without padding: lossless, and used in queries. If the key exists in several
   * partitions or namespaces, a dot and the chosen one follow.
   */
  readonly keyId: string;
  /** The key as text, with U+FFFD for each byte that isn't UTF-8. Control characters are kept. */
  readonly text: string;
  /** Whether `text` is the exact key. */
  readonly isUtf8: boolean;
};

export type KvTotals = {
  readonly keys: number;
  /** Bytes of the values alone. */
  readonly valueBytes: number;
};

export type IndexedKvEntry = IndexedKeyName & KvNumbers;

/** The data of a key besides its bytes. */
export type KvNumbers = {
  readonly valueBytes: number;
  /** Consul wrote nil, not an empty value. False if values were not requested and the length is 0. */
  readonly valueIsNil: boolean;
  readonly flags: bigint;
  readonly lockIndex: number;
  readonly session: string;
  /** Only set by Enterprise. The same key can exist in several. */
  readonly namespace: string;
  readonly partition: string;
  readonly createIndex: number;
  readonly modifyIndex: number;
  /** The position of the record in state.bin, and its length with the type byte. */
  readonly offset: number;
  readonly bytes: number;
};

/** An entry for programs: its key as bytes. */
export type KvScanEntry = KvNumbers & { readonly key: Uint8Array };

/** An entry directly below a prefix: a key, or all keys below the next separator. */
export type KvChild = KvTotals & {
  /** The text after the prefix, for a folder with its separator. Empty for the key that equals the prefix. */
  readonly name: string;
  /** The whole key, or the whole prefix of the folder. */
  readonly path: IndexedKeyName;
  readonly isFolder: boolean;
  /** If the key exists several times in state.bin (see `keys`), its last record. */
  readonly entry?: IndexedKvEntry;
};

export type KvChildrenPage = {
  readonly items: readonly KvChild[];
  /** The totals of everything below the prefix. */
  readonly totals: KvTotals;
  /** Null on the last page. */
  readonly next: string | null;
};

export type KvSearchPage = {
  readonly items: readonly IndexedKvEntry[];
  readonly next: string | null;
  /** Why the page ends here. After "budget", there can be more results: continue with `next`. */
  readonly ended: "end" | "limit" | "budget";
  /** How many keys this page examined. */
  readonly scanned: number;
};

/** A redacted record other than a key. Values that are too large become a CutValue, secrets a RedactedFieldValue. */
export type IndexedRecord = {
  readonly kind: RecordKind;
  readonly identity: string;
  readonly type: number;
  readonly typeName: string;
  readonly offset: number;
  readonly bytes: number;
  readonly fields: RecordFields;
};

export type IndexedRecordsPage = {
  readonly items: readonly IndexedRecord[];
  readonly next: string | null;
  readonly ended: "end" | "limit" | "budget";
  readonly scanned: number;
};
