import {
  type ContentsIndex,
  ContentsQueryError,
  type IndexedKvEntry,
  type KvChild,
  type KvChildrenPage,
} from "#core/engine/archive/contents-index/index.ts";
import { findCredentialRule } from "#core/engine/archive/redaction/index.ts";
import {
  formatNamespace,
  isNamespacedKeyId,
  isOutsideDefaultNamespace,
} from "#core/inspect/contents/names.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { openOrBuildIndex } from "../contents/contents-index.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import type { ArchiveFile } from "../sources/archive-file.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { printArchiveFindings } from "../terminal/findings-text.ts";
import { createJsonList } from "../terminal/json-list.ts";
import { formatBinaryBytes } from "../terminal/numbers.ts";
import { createTable } from "../terminal/table.ts";

type Format = "pretty" | "json";

const pageItems = 1000;

/** Lists the keys and folders directly below a prefix, like `ls`. */
export async function printChildKeys(
  archive: ArchiveFile,
  prefix: string,
  format: Format,
  io: CommandIo,
): Promise<ExitCode> {
  return await withIndex(archive, io, async (index) => {
    const firstPage = await index.kv.listChildren(prefix, { limit: pageItems });
    const { totals } = firstPage;
    const pages = readChildPages(index, prefix, firstPage);
    if (format === "json") {
      const list = createJsonList(io.out.write, { prefix, ...totals }, "children");
      await writeEachItem(pages, (child) => list.add(toJsonChild(child)));
      await list.end({});
      return;
    }
    const table = createTable(io.out.write, [{ right: "KEYS" }, { right: "SIZE" }, "NAME"]);
    await writeEachItem(pages, ({ keys, valueBytes, name, entry }) => {
      const label = `${name === "" ? "(the prefix itself)" : escapeForTerminal(name)}${formatNamespaceSuffix(entry)}`;
      return table.add([{ right: formatCount(keys) }, { right: formatBinaryBytes(valueBytes) }, label]);
    });
    await table.fixWidthsAndFlushRows();
    await io.out.write(
      `\n${formatCountWithNoun(totals.keys, "key")}, ${formatBinaryBytes(totals.valueBytes)} of values\n`,
    );
  });
}

async function* readChildPages(
  index: ContentsIndex,
  prefix: string,
  firstPage: KvChildrenPage,
): AsyncGenerator<readonly KvChild[]> {
  let page = firstPage;
  while (true) {
    yield page.items;
    if (page.next === null) return;
    page = await index.kv.listChildren(prefix, { limit: pageItems, after: page.next });
  }
}

/** Lists the keys that a pattern matches, anywhere in the tree. */
export async function printMatchingKeys(
  archive: ArchiveFile,
  pattern: string,
  format: Format,
  io: CommandIo,
): Promise<ExitCode> {
  return await withIndex(archive, io, async (index) => {
    const pages = readMatchPages(index, pattern);
    if (format === "json") {
      const list = createJsonList(io.out.write, { pattern }, "keys");
      await writeEachItem(pages, (entry) => list.add(toJsonEntry(entry)));
      await list.end({});
      return;
    }
    let count = 0;
    const table = createTable(io.out.write, [{ right: "SIZE" }, { right: "INDEX" }, "KEY"]);
    await writeEachItem(pages, (entry) => {
      count += 1;
      const { valueBytes, modifyIndex, text } = entry;
      const name = `${escapeForTerminal(text)}${formatNamespaceSuffix(entry)}`;
      return table.add([{ right: formatBinaryBytes(valueBytes) }, { right: String(modifyIndex) }, name]);
    });
    await table.fixWidthsAndFlushRows();
    await io.out.write(`\n${formatCountWithNoun(count, "key")}\n`);
  });
}

/** The partition and namespace of a key in Enterprise, unless they are the default. */
function formatNamespaceSuffix(entry: IndexedKvEntry | undefined): string {
  if (entry === undefined || !(isOutsideDefaultNamespace(entry) || isNamespacedKeyId(entry.keyId))) return "";
  return `  (${escapeForTerminal(formatNamespace(entry))})`;
}

async function* readMatchPages(
  index: ContentsIndex,
  pattern: string,
): AsyncGenerator<readonly IndexedKvEntry[]> {
  let after: string | undefined;
  do {
    const page = await index.kv.search({ pattern, limit: pageItems, budgetMs: 60_000, after });
    yield page.items;
    after = page.next ?? undefined;
  } while (after !== undefined);
}

/** Only waits if necessary: a turn of the event loop for each of a million keys would take longer than writing them. */
async function writeEachItem<Item>(
  pages: AsyncIterable<readonly Item[]>,
  write: (item: Item) => Promise<void> | undefined,
): Promise<void> {
  for await (const page of pages) {
    for (const item of page) {
      const pendingWrite = write(item);
      if (pendingWrite !== undefined) await pendingWrite;
    }
  }
}

async function withIndex(
  archive: ArchiveFile,
  io: CommandIo,
  work: (index: ContentsIndex) => Promise<void>,
): Promise<ExitCode> {
  await using contents = await openOrBuildIndex(archive);
  io.progress.hide();
  if (contents.index === null) {
    await printArchiveFindings(io, archive.name, contents.report);
    return exitCodes.found;
  }
  try {
    await work(contents.index);
    return exitCodes.fine;
  } catch (error) {
    throw error instanceof ContentsQueryError ? new UsageError(error.message) : error;
  }
}

function toJsonChild({ name, path, isFolder, keys, valueBytes, entry }: KvChild): object {
  const common = { name, key: path.text, keyId: path.keyId, isFolder, keys, valueBytes };
  return entry === undefined ? common : { ...common, entry: toJsonEntry(entry) };
}

/** `closed` is the name pattern that makes Snapkeep redact this key's value on its pages. */
function toJsonEntry({ keyId, text, flags, offset: _, bytes: __, ...rest }: IndexedKvEntry): object {
  return { key: text, keyId, ...rest, flags: String(flags), closed: findCredentialRule(text) };
}
