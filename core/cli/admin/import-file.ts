import { createReadStream } from "node:fs";
import type { ImportResult } from "#core/backup/snapshots/index.ts";
import {
  ArchiveFormatError,
  detectFileKind,
  type FileKind,
  mayContainArchive,
  unwrapArchives,
} from "#core/engine/archive/index.ts";
import { defer } from "#core/kernel/disposal.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { readLocalFileStart } from "../sources/archive-file.ts";
import type { FolderFile } from "../sources/files-in-folder.ts";
import { isUnrelatedZip } from "./unrelated-zip.ts";

/** The result for one file, as printed by `--format json`. */
export type FileImport = { readonly file: string } & (
  | { readonly outcome: "imported"; readonly id: string; readonly how: string }
  | { readonly outcome: "known"; readonly id: string; readonly assignedTo?: string }
  | { readonly outcome: "bad"; readonly codes: readonly string[]; readonly text: string }
  /** It may be or contain an archive. */
  | { readonly outcome: "unreadable"; readonly text: string }
  /** Not an archive, whatever its name. It is listed so that no archive is missed. */
  | { readonly outcome: "other"; readonly text: string }
);

/** Stores the file itself, or `content` if the archive was unpacked from a gzip or tar file. */
type ArchiveImporter = (name: string, content?: AsyncIterable<Buffer>) => Promise<ImportResult>;

/**
 * Imports a file, or each archive in it. An unreadable file doesn't stop the import, but a store that can't be written
 * does.
 */
export async function* importFile(
  { name, file }: FolderFile,
  storeArchive: ArchiveImporter,
): AsyncGenerator<FileImport> {
  try {
    if (name.endsWith("partial")) {
      yield {
        file: name,
        outcome: "other",
        text: "The file is still being written, or the write was interrupted.",
      };
      return;
    }
    const fileKind = detectFileKind(await readLocalFileStart(file));
    if (mayContainArchive(fileKind)) yield* importNestedArchives(name, file, storeArchive);
    else if (!name.endsWith(".snap") && (await isUnrelatedZip(file)))
      yield { file: name, outcome: "other", text: "This zip file contains no Consul snapshot." };
    else yield toSkippedResult(name, fileKind) ?? toFileImport(name, await storeArchive(name));
  } catch (error) {
    yield { file: name, outcome: "unreadable", text: describeFileError(error) };
  }
}

async function* importNestedArchives(
  outer: string,
  file: string,
  storeArchive: ArchiveImporter,
): AsyncGenerator<FileImport> {
  const source = createReadStream(file, { highWaterMark: 1024 * 1024 });
  let isEmpty = true;
  using _source = defer(() => source.destroy());
  for await (const { name: inner, found: fileKind, content } of unwrapArchives(source)) {
    const name = inner === "" ? outer : `${outer}/${inner}`;
    const result = toSkippedResult(name, fileKind) ?? toFileImport(name, await storeArchive(name, content));
    if (result.outcome === "other") continue;
    isEmpty = false;
    yield result;
  }
  const outcome = outer.endsWith(".snap") ? "unreadable" : "other";
  if (isEmpty) yield { file: outer, outcome, text: "This tar file contains no Consul snapshot." };
}

/**
 * The result for a file that is skipped, or null if the file must be verified. A file named *.snap is always
 * verified, except for the `._*` metadata files of macOS.
 */
function toSkippedResult(file: string, fileKind: FileKind): FileImport | null {
  if (fileKind.kind !== "other" || /(?:^|\/)(?!\._)[^/]*\.snap$/.test(file)) return null;
  return { file, outcome: fileKind.inside === "nothing" ? "other" : "unreadable", text: fileKind.text };
}

function toFileImport(file: string, stored: ImportResult): FileImport {
  switch (stored.kind) {
    case "imported":
      return { file, outcome: "imported", id: stored.id, how: stored.how };
    case "known": {
      const { id, assignedTo } = stored;
      return { file, outcome: "known", id, ...(assignedTo !== undefined && { assignedTo }) };
    }
    case "bad": {
      const codes = stored.findings.map(({ code }) => code);
      return { file, outcome: "bad", codes, text: stored.findings[0]?.text ?? "The archive is invalid." };
    }
    default:
      return stored satisfies never;
  }
}

/** @throws an error that isn't about this file. */
function describeFileError(error: unknown): string {
  if (isAppError(error, "conflict")) return error.userMessage;
  if (!(error instanceof Error)) throw error;
  if ("syscall" in error) return `Can't read the file: ${error.message}.`;
  if (error instanceof ArchiveFormatError || ("code" in error && String(error.code).startsWith("Z_")))
    return "The gzip or tar file is damaged or incomplete, so it may have had more snapshots.";
  throw error;
}
