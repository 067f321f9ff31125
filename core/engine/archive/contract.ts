import type { RecordTypeCount, SnapshotServer } from "./inspect/contract.ts";

// The browser-safe types of the archive engine, such as the result of a verification. Don't import node: modules here.
// Pages and the command line share these types.

export { diffTexts } from "./compare/text-differences.ts";
export type * from "./inspect/contract.ts";
export type * from "./loadable/contract.ts";
export * from "./records/visitor.ts";
export { formatServicePorts, formatVirtualIp } from "./service-address.ts";

/**
 * All possible problems of an archive, in the order in which a report lists them: outer layers first, because their
 * damage explains the problems further in.
 */
export const archiveFindingCodes = [
  "NOT_A_SNAPSHOT",
  "REWRITTEN",
  "EMPTY",
  "APPENDED_TEXT",
  "DOUBLE_GZIP",
  "GZIP_HEADER",
  "GZIP_DATA",
  "GZIP_TRUNCATED",
  "GZIP_CRC",
  "GZIP_LENGTH",
  "GZIP_SECOND_MEMBER",
  "GZIP_TRAILING_BYTES",
  "EXPANSION_LIMIT",
  "TAR_HEADER",
  "TAR_TRUNCATED",
  "MEMBER_LIMIT",
  "MEMBER_UNEXPECTED",
  "MEMBER_DUPLICATE",
  "META_TOO_LARGE",
  "META_INVALID",
  "MEMBER_MISSING",
  "SUMS_TOO_LARGE",
  "SUMS_INVALID",
  "SUM_MISMATCH",
  "SUM_MISSING",
  "TAR_TRAILING_BYTES",
  "TAR_PADDING",
  "SIZE_MISMATCH",
  "RECORD_INVALID",
  "RECORD_TRUNCATED",
  "RECORD_LIMIT",
  "RECORD_UNDECODABLE",
] as const;

export type ArchiveFindingCode = (typeof archiveFindingCodes)[number];

/** SHA256SUMS first: if it is missing, Consul reports that. */
export const archiveMemberNames = ["SHA256SUMS", "meta.json", "state.bin"] as const;
export type ArchiveMemberName = (typeof archiveMemberNames)[number];

/** A problem of an archive. An archive is good exactly if it has none. */
export type ArchiveFinding = {
  readonly code: ArchiveFindingCode;
  /** A sentence for users. If Consul has its own words for the problem, the sentence starts with exactly those. */
  readonly text: string;
  /**
   * The position in bytes: for GZIP_*, APPENDED_TEXT, EMPTY, NOT_A_SNAPSHOT and REWRITTEN in the archive itself; for
   * TAR_*, MEMBER_*, DOUBLE_GZIP and EXPANSION_LIMIT in the decompressed tar; for all others in the named member.
   */
  readonly offset?: number;
  /** The member's name in the tar. For the code MEMBER_UNEXPECTED, it can be any string. */
  readonly member?: string;
};

/** meta.json, as raft wrote it. Every number is an exact integer below 2^53. */
export type SnapshotMeta = {
  readonly version: 0 | 1;
  /** `<term>-<index>-<unix ms>` if raft created the snapshot. */
  readonly id: string;
  readonly index: number;
  readonly term: number;
  /** The deprecated peer list: base64 of msgpack, unchanged. */
  readonly peersBase64: string | null;
  readonly servers: readonly SnapshotServer[];
  readonly configurationIndex: number;
  /** The length of state.bin that meta.json claims (`Size`). */
  readonly sizeBytes: number;
};

export type RecordTypeCounts = {
  /** The number of complete records. */
  readonly total: number;
  /** Largest first, then by name: the order of `consul snapshot inspect`. */
  readonly byType: readonly RecordTypeCount[];
  /** The size of the {LastIndex} map before the first record. `inspect` adds it to the first record's type. */
  readonly headerBytes: number;
};

type ArchiveDigests = {
  /** SHA-256 in lower-case hex of the whole archive as received. */
  readonly archiveSha256: string;
  /** null if the member is missing or incomplete. */
  readonly metaSha256: string | null;
  readonly stateSha256: string | null;
};

export type VerifyReport = {
  /** True exactly when `findings` is empty. */
  readonly ok: boolean;
  readonly findings: readonly ArchiveFinding[];
  /** Null when meta.json is absent, cut or not valid. */
  readonly meta: SnapshotMeta | null;
  /** The exact text of meta.json, valid or not. null if it is missing, truncated, too large or not UTF-8. */
  readonly metaJson: string | null;
  readonly digests: ArchiveDigests;
  /** The size of the archive as received. */
  readonly archiveBytes: number;
  /** Bytes of state.bin that were seen. */
  readonly stateBytes: number;
  /** The tar's members in their order, with the sizes that their headers give. */
  readonly members: readonly { readonly name: string; readonly bytes: number }[];
  /** The records before the first fault, if there was one. */
  readonly records: RecordTypeCounts;
  /** The raft index in state.bin's header, or null if it could not be read. */
  readonly lastIndex: number | null;
};

/** The limits of a verification. Each has its own finding. */
export type ArchiveLimits = {
  /** Members in the tar, wanted or not (MEMBER_LIMIT). */
  readonly membersMax: number;
  /** meta.json (META_TOO_LARGE). A server needs about 150 bytes of it, so this is enough for thousands. */
  readonly metaBytesMax: number;
  /** SHA256SUMS (SUMS_TOO_LARGE). Consul's has 152 bytes. */
  readonly sumsBytesMax: number;
  /** Decompressed bytes per byte of the archive (EXPANSION_LIMIT). Deflate can't exceed 1,032. */
  readonly expansionRatioMax: number;
  /** The ratio isn't checked below this many decompressed bytes, because very repetitive data is common. */
  readonly expansionFreeBytes: number;
  /** One record of state.bin without its KV value (RECORD_LIMIT). Records of more than a few MiB are not known. */
  readonly recordBytesMax: number;
  /** Values in one record: text, numbers, lists, maps and their keys (RECORD_LIMIT). */
  readonly recordValuesMax: number;
};

export const defaultArchiveLimits: ArchiveLimits = {
  membersMax: 16,
  metaBytesMax: 1024 * 1024,
  sumsBytesMax: 4 * 1024,
  expansionRatioMax: 500,
  // Zeros compress to a thousandth, and users can store them. Reading this much takes a minute and no memory.
  expansionFreeBytes: 16 * 1024 * 1024 * 1024,
  recordBytesMax: 64 * 1024 * 1024,
  recordValuesMax: 1_000_000,
};
