import { createHmac, createSecretKey, hash } from "node:crypto";
import { hashedNull } from "#core/engine/db/index.ts";

/** The hashed fields in the order of the canonical form. A different order needs a new version. */
export const hashedColumns = [
  "entry",
  "at",
  "actorKind",
  "actorId",
  "actorName",
  "role",
  "signedInWith",
  "address",
  "userAgent",
  "door",
  "action",
  "target",
  "targetId",
  "snapshotId",
  "clusterId",
  "datacenter",
  "reason",
  "outcome",
  "detail",
  "changesJson",
  "requestId",
  "correlationId",
] as const;

export type AuditColumn = (typeof hashedColumns)[number];
/** The columns of a row as stored. `at` is in ISO 8601 with ms, as Prisma writes it. */
export type AuditColumns = Record<Exclude<AuditColumn, "entry">, string | null> & { entry: number };
/** The version, then the hashed columns. */
export type CanonicalFields = readonly (string | number | null)[];
/** A row as read and archived. Hash and seal are null before the first start with the chain. */
export type StoredRow = readonly [fields: CanonicalFields, hash: string | null, seal: string | null];
export type ChainLink = { entry: number; hash: string };
/** The data covered by a segment's seal. The header of the file itself has no `fileSha256`. */
type SegmentFacts = {
  firstEntry: number;
  lastEntry: number;
  previousHash: string;
  lastHash: string;
  fileSha256: string | null;
};

export const canonicalVersion = "snapkeep-audit-1";

export const toCanonicalFields = (row: AuditColumns): CanonicalFields => [
  canonicalVersion,
  ...hashedColumns.map((column) => row[column]),
];

/** This text is hashed in UTF-8. */
export const toCanonicalText = (fields: CanonicalFields): string => JSON.stringify(fields);

const columnPositions = Object.fromEntries(hashedColumns.map((column, at) => [column, at + 1])) as Record<
  AuditColumn,
  number
>;
/** A column of a row as stored. */
export const getAuditColumn = (fields: CanonicalFields, column: AuditColumn): string | number | null =>
  fields[columnPositions[column]] ?? null;
export const getEntryNumber = ([fields]: StoredRow): number => Number(getAuditColumn(fields, "entry"));

/**
 * The text as every database returns it, because the hash covers what is read. A lone surrogate has no UTF-8, and PostgreSQL can't
 * store the character 0. Otherwise one reason with such a character would break the chain.
 */
export const toStorableText = (text: string): string =>
  /[\0\ud800-\udfff\uffff]/.test(text)
    ? Buffer.from(text.replaceAll("\0", "␀").replaceAll(hashedNull, "\ufffd"), "utf8").toString("utf8")
    : text;

/** SHA-256 over the hash before, a newline and the canonical form; hex. */
export const computeChainHash = (previousHash: string, canonical: string): string =>
  hash("sha256", `${previousHash}\n${canonical}`, "hex");

export type Seals = ReturnType<typeof createChainSigners>;

/** A key that a rotation has replaced, and the last entry that it signed. */
export type EarlierKey = { chainKey: string; lastEntry: number };

function createSigner(chainKey: string) {
  const key = createSecretKey(chainKey, "utf8");
  return (text: string) => createHmac("sha256", key).update(text).digest("hex");
}

/**
 * HMAC-SHA-256 with the log's key. Each kind of seal starts with its own word, so that they can't be exchanged. Rows and
 * archive files never change, so they keep the key of their time. The head and the records of segments vouch for them,
 * and always have the newest key.
 * @param earlierKeys oldest first
 */
export function createChainSigners(chainKey: string, earlierKeys: readonly EarlierKey[] = []) {
  const seal = createSigner(chainKey);
  const earlier = earlierKeys.map((earlierKey) => ({
    lastEntry: earlierKey.lastEntry,
    seal: createSigner(earlierKey.chainKey),
  }));
  const getSignerForEntry = (entry: number) =>
    earlier.find(({ lastEntry }) => entry <= lastEntry)?.seal ?? seal;
  return {
    row: (entry: number, rowHash: string) => getSignerForEntry(entry)(`entry\n${entry}\n${rowHash}`),
    head: (entry: number, headHash: string) => seal(`head\n${entry}\n${headHash}`),
    segment: (facts: SegmentFacts) =>
      (facts.fileSha256 === null ? getSignerForEntry(facts.lastEntry) : seal)(
        [
          "segment",
          facts.firstEntry,
          facts.lastEntry,
          facts.previousHash,
          facts.lastHash,
          facts.fileSha256 ?? "",
        ].join("\n"),
      ),
  };
}
