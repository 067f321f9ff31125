import { type BrokenEntry, firstPreviousHash } from "../contract.ts";
import {
  type CanonicalFields,
  type ChainLink,
  canonicalVersion,
  computeChainHash,
  getAuditColumn,
  getEntryNumber,
  type Seals,
  type StoredRow,
  toCanonicalText,
} from "./canonical.ts";

/** Yields the rows of a range in order, batch by batch. */
export type RowBatchReader = (first: number, through: number) => AsyncIterable<readonly StoredRow[]>;

/** Whether a row is in its original position and unchanged. */
export function isIntact(row: StoredRow, entry: number, previousHash: string, seals: Seals): boolean {
  const [fields, hash, seal] = row;
  return (
    hash !== null &&
    getAuditColumn(fields, "entry") === entry &&
    hash === computeChainHash(previousHash, toCanonicalText(fields)) &&
    seal === seals.row(entry, hash)
  );
}

const hexChars = 64;

/**
 * Follows lines (`buildChainLineSql`) while they are in their original position and unchanged. The JSON text from SQLite is the
 * canonical form, byte for byte; otherwise the hash differs. Parsing and rebuilding the rows would cost as much as
 * hashing.
 * @returns the link after the last good line, and whether all were good.
 */
export function verifyChainLines(
  text: string,
  from: ChainLink,
  seals: Seals,
): ChainLink & { whole: boolean } {
  let { entry, hash: before } = from;
  for (const line of text === "" ? [] : text.split("\n")) {
    const hash = line.slice(0, hexChars);
    const canonical = line.slice(2 * hexChars);
    const isGood =
      canonical.startsWith(`["${canonicalVersion}",${entry + 1},`) &&
      hash === computeChainHash(before, canonical) &&
      line.slice(hexChars, 2 * hexChars) === seals.row(entry + 1, hash);
    if (!isGood) return { entry, hash: before, whole: false };
    entry += 1;
    before = hash;
  }
  return { entry, hash: before, whole: true };
}

/**
 * Finds out what happened to the first changed row. A row's seal includes its number, so a moved row still shows its
 * original position, and the missing row can be searched in the rest of the log.
 */
export async function diagnoseBrokenEntry(
  row: StoredRow,
  expected: { entry: number; previousHash: string; lastEntry: number },
  readRows: RowBatchReader,
  seals: Seals,
): Promise<BrokenEntry> {
  const { entry, previousHash } = expected;
  const [fields, hash, seal] = row;
  if (getEntryNumber(row) > entry) return createMissingFinding(entry, getEntryNumber(row) - 1);
  if (getEntryNumber(row) < entry)
    return {
      entry: getEntryNumber(row),
      kind: "inserted",
      words: "This entry is older than the start of the log.",
    };
  const canonical = toCanonicalText(fields);
  const isSigned = hash !== null && seal === seals.row(entry, hash);
  if (hash === computeChainHash(previousHash, canonical))
    return {
      entry,
      kind: "forged",
      words:
        "The hash is correct but not signed with this log's key. The entry was changed and its hash recalculated.",
    };
  if (isSigned && hash === computeChainHash(firstPreviousHash, canonical))
    return {
      entry,
      kind: "head",
      words:
        "The head of the chain was missing or forged when this entry was written. Earlier entries may have been deleted.",
    };
  return isSigned
    ? diagnoseChangedContent(row, expected, readRows)
    : diagnoseMisplacedEntry(row, expected, readRows, seals);
}

const createMissingFinding = (first: number, last: number): BrokenEntry => ({
  entry: first,
  kind: "missing",
  words: first === last ? `Entry ${first} was deleted.` : `Entries ${first} to ${last} were deleted.`,
});

/** Hash and seal belong here, but the text doesn't: it was changed, or exchanged with that of another entry. */
async function diagnoseChangedContent(
  [fields]: StoredRow,
  { entry, lastEntry, previousHash }: { entry: number; lastEntry: number; previousHash: string },
  readRows: RowBatchReader,
): Promise<BrokenEntry> {
  const renumberFields = (other: number): CanonicalFields =>
    fields.map((value, index) => (index === 1 ? other : value));
  let before: string | null = previousHash;
  for await (const batch of readRows(entry, lastEntry)) {
    for (const [otherFields, hash] of batch) {
      const other = Number(otherFields[1]);
      if (before !== null && hash === computeChainHash(before, toCanonicalText(renumberFields(other))))
        return createReorderedFinding(entry, other);
      before = hash;
    }
  }
  return { entry, kind: "changed", words: "This entry was changed." };
}

async function diagnoseMisplacedEntry(
  [, hash, seal]: StoredRow,
  { entry, lastEntry }: { entry: number; lastEntry: number },
  readRows: RowBatchReader,
  seals: Seals,
): Promise<BrokenEntry> {
  /** `currentPosition`: where the row that belongs here is now. `originalPosition`: where the row found here belongs. */
  let currentPosition: number | null = null;
  let originalPosition: number | null = null;
  const mayBelong = (other: number) => hash !== null && seal === seals.row(other, hash);
  for await (const batch of readRows(entry, lastEntry)) {
    for (const other of batch) {
      const [, otherHash, otherSeal] = other;
      if (otherHash !== null && otherSeal === seals.row(entry, otherHash))
        currentPosition ??= getEntryNumber(other);
      if (mayBelong(getEntryNumber(other))) originalPosition ??= getEntryNumber(other);
    }
    if (currentPosition !== null && originalPosition !== null)
      return createReorderedFinding(entry, currentPosition);
  }
  // If a row was removed and the others moved up, the last one belongs after the end.
  if (originalPosition === null && mayBelong(lastEntry + 1)) originalPosition = lastEntry + 1;
  if (currentPosition !== null)
    return {
      entry,
      kind: "inserted",
      words: `This entry was inserted. The original entry is now number ${currentPosition}.`,
    };
  if (originalPosition !== null)
    return {
      entry,
      kind: "missing",
      words: `Entry ${entry} was deleted, and the following entries were renumbered.`,
    };
  return {
    entry,
    kind: "changed",
    words: "This entry and its hash were changed.",
  };
}

const createReorderedFinding = (entry: number, other: number): BrokenEntry => ({
  entry,
  kind: "reordered",
  words: `This entry was moved. The original entry is now number ${other}.`,
});
