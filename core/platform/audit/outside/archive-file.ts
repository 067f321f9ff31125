import { hash } from "node:crypto";
import { open, readFile, rename } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import { gunzip, gzip } from "node:zlib";
import { z } from "zod";
import { mapWithEventLoopBreaks } from "#core/engine/db/index.ts";
import { toErrorMessage } from "#core/kernel/errors.ts";
import { inheritFolderOwner } from "#core/kernel/files/owner.ts";
import { syncFolder } from "#core/kernel/files/sync-folder.ts";
import { createChainSigners, type EarlierKey, type Seals, type StoredRow } from "../chain/canonical.ts";
import { isIntact } from "../chain/chain-check.ts";

const gzipAsync = promisify(gzip);
const gunzipAsync = promisify(gunzip);
/** A segment has some MB. Larger files aren't ours. */
const textBytesMax = 512 * 1024 * 1024;
const format = "snapkeep-audit-segment-1";

const header = z.object({
  format: z.literal(format),
  firstEntry: z.number().int(),
  lastEntry: z.number().int(),
  previousHash: z.string(),
  lastHash: z.string(),
  seal: z.string(),
});
type ArchiveHeader = z.infer<typeof header>;
type ArchiveCheck = {
  ok: boolean;
  /** The disk has failed or denied access, which says nothing about the file's content. */
  isUnread?: true;
  header: ArchiveHeader | null;
  /** The first problem; `entry` is null if it concerns the whole file. */
  broken: { entry: number | null; words: string } | null;
};

/** The file name of a segment. */
export const formatSegmentFileName = (firstEntry: number, lastEntry: number): string =>
  `audit-${firstEntry}-${lastEntry}.jsonl.gz`;

/** Writes the file under a temporary name first, so that a file with the final name is complete. */
export async function writeAuditArchive(
  file: string,
  rows: readonly StoredRow[],
  facts: Omit<ArchiveHeader, "format" | "seal">,
  seals: Seals,
): Promise<{ fileBytes: number; fileSha256: string }> {
  const first: ArchiveHeader = { format, ...facts, seal: seals.segment({ ...facts, fileSha256: null }) };
  const text = (await mapWithEventLoopBreaks([first, ...rows], (line) => `${JSON.stringify(line)}\n`)).join(
    "",
  );
  const bytes = await gzipAsync(text);
  const partial = `${file}.partial`;
  {
    await using handle = await open(partial, "w", 0o600);
    inheritFolderOwner(partial);
    await handle.writeFile(bytes);
    await handle.sync();
  }
  await rename(partial, file);
  await syncFolder(path.dirname(file));
  return { fileBytes: bytes.length, fileSha256: hashSegmentBytes(bytes) };
}

const archivedRow = z.tuple([
  z.array(z.union([z.string(), z.number()]).nullable()),
  z.string().nullable(),
  z.string().nullable(),
]);

export const hashSegmentBytes = (bytes: Buffer): string => hash("sha256", bytes);

/** @throws Error when the file can't be read, or is no archive of an audit log. */
export async function readAuditArchive(
  file: string,
): Promise<{ header: ArchiveHeader; rows: StoredRow[]; fileSha256: string }> {
  const bytes = await readFile(file);
  const text = (await gunzipAsync(bytes, { maxOutputLength: textBytesMax })).toString("utf8");
  const [first = "", ...lines] = text.trimEnd().split("\n");
  return {
    header: header.parse(JSON.parse(first)),
    rows: await mapWithEventLoopBreaks(lines, (line) => archivedRow.parse(JSON.parse(line))),
    fileSha256: hashSegmentBytes(bytes),
  };
}

/** Verifies a file without a database. @param chainKey the key of the log */
export async function verifyAuditArchiveFile(
  file: string,
  chainKey: string,
  earlierKeys: readonly EarlierKey[] = [],
): Promise<ArchiveCheck> {
  const seals = createChainSigners(chainKey, earlierKeys);
  try {
    const { header: facts, rows } = await readAuditArchive(file);
    return { header: facts, ...(await checkAuditArchive(facts, rows, seals)) };
  } catch (error) {
    const words = `Can't read the file: ${toErrorMessage(error)}`;
    const isUnread =
      error instanceof Error && "syscall" in error && "code" in error && error.code !== "ENOENT";
    return { ok: false, header: null, broken: { entry: null, words }, ...(isUnread && { isUnread }) };
  }
}

/** The first entry of a segment that isn't the original one, or null. */
export async function findFirstChangedEntry(
  rows: readonly StoredRow[],
  { firstEntry, previousHash }: Pick<ArchiveHeader, "firstEntry" | "previousHash">,
  seals: Seals,
): Promise<number | null> {
  const intact = await mapWithEventLoopBreaks(rows, (row, index) =>
    isIntact(row, firstEntry + index, index === 0 ? previousHash : (rows[index - 1]?.[1] ?? ""), seals),
  );
  return intact.includes(false) ? firstEntry + intact.indexOf(false) : null;
}

export async function checkAuditArchive(
  facts: ArchiveHeader,
  rows: readonly StoredRow[],
  seals: Seals,
): Promise<Pick<ArchiveCheck, "ok" | "broken">> {
  const createBrokenResult = (entry: number | null, words: string) => ({
    ok: false,
    broken: { entry, words },
  });
  if (facts.seal !== seals.segment({ ...facts, fileSha256: null }))
    return createBrokenResult(null, "The file header was not signed with this log's key.");
  const changed = await findFirstChangedEntry(rows, facts, seals);
  if (changed !== null)
    return createBrokenResult(
      changed,
      `Line ${changed - facts.firstEntry + 2} doesn't match the original entry ${changed}.`,
    );
  const entry = facts.firstEntry + rows.length;
  const previousHash = rows.at(-1)?.[1] ?? facts.previousHash;
  if (entry !== facts.lastEntry + 1)
    return createBrokenResult(entry, `The file ends before entry ${facts.lastEntry}.`);
  if (previousHash !== facts.lastHash)
    return createBrokenResult(facts.lastEntry, "The last hash doesn't match the header.");
  return { ok: true, broken: null };
}
