import { isUtf8 } from "node:buffer";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import { defaultArchiveLimits, type VerifyReport } from "./contract.ts";
import type { KvRecord } from "./records/visitor.ts";
import { createArchiveVerifier } from "./verify/verifier.ts";

/** A small piece of an archive can unpack to very many keys. */
const pieceBytes = 16 * 1024;

type Listener = {
  /** Gets each key with the prefix. A key with a `fault` is left out, and throwing ends the export. */
  onKey: (key: string, fault: string | null, partition: string) => void;
  /** Gets the result after the last byte of the archive. @returns whether the archive is good */
  onReport: (report: VerifyReport) => boolean | Promise<boolean>;
};

/**
 * Writes the keys that start with a prefix as `consul kv export` does, while it reads the archive. The list is only
 * closed if the whole archive is good, so `consul kv import` rejects the output of a damaged one. Pieces can be empty,
 * so that a reader can stop at any time.
 */
export async function* exportKeys(
  source: AsyncIterable<Uint8Array>,
  prefix: string,
  { onKey, onReport }: Listener,
): AsyncGenerator<string> {
  const prefixBytes = Buffer.from(prefix);
  const entries: string[] = [];
  let written = 0;
  const kv = (record: KvRecord): void => {
    if (!prefixBytes.equals(record.key.subarray(0, prefixBytes.length))) return;
    const key = Buffer.from(record.key).toString("utf8");
    const fault = findKvImportFault(record);
    onKey(key, fault, record.partition);
    if (fault === null) entries.push(`${written++ === 0 ? "[" : ","}\n${formatKvExportEntry(key, record)}`);
  };
  using verifier = createArchiveVerifier({ values: true, visitor: { kv } });
  for await (const chunk of source) {
    for (let at = 0; at < chunk.length; at += pieceBytes) {
      await verifier.write(chunk.subarray(at, at + pieceBytes));
      yield entries.splice(0).join("");
    }
    if (verifier.isBroken()) break;
  }
  if (await onReport(await verifier.end())) yield `${entries.join("")}${written === 0 ? "[" : "\n"}]\n`;
}

/**
 * Why `consul kv import` can't write a key, or null. The import puts each key into the path of a URL. With a
 * name that doesn't fit there, it would stop, write a different key, or write nothing.
 */
export function findKvImportFault({ key, bytes }: Pick<KvRecord, "key" | "bytes">): string | null {
  const name = Buffer.from(key).toString("utf8");
  if (!isUtf8(key) || /[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/u.test(name)) return "its name isn't printable text";
  if (/^\/|\/\/|(?:^|\/)\.\.?(?:\/|$)/.test(name)) return "its path has an empty part, . or ..";
  return bytes > defaultArchiveLimits.recordBytesMax ? "its value is too large" : null;
}

/** Why keys of these Enterprise partitions can't be imported together, to follow a subject. null: there is only one. */
export function describeMixedPartitions(partitions: ReadonlySet<string>): string | null {
  const names = [...new Set([...partitions].map((name) => name || "default"))].sort();
  if (names.length < 2) return null;
  return `has keys of several partitions (${toShortPrintableLine(formatShortList(names), 200)}), and consul kv import would write them all into one`;
}

function formatKvExportEntry(key: string, { flags, value, namespace, partition }: KvRecord): string {
  const fields = [
    `"key": ${quoteLikeGo(key)}`,
    // Flags have 64 bits, more than a number of JavaScript.
    `"flags": ${flags}`,
    `"value": "${value === null ? "" : Buffer.from(value).toString("base64")}"`,
    // Community Edition rejects these fields, even with the default.
    ...Object.entries({ namespace, partition })
      .filter(([, name]) => name !== "" && name !== "default")
      .map(([field, name]) => `"${field}": ${quoteLikeGo(name)}`),
  ];
  return `\t{\n\t\t${fields.join(",\n\t\t")}\n\t}`;
}

/** Go escapes the characters of HTML. */
const quoteLikeGo = (text: string): string =>
  JSON.stringify(text).replaceAll(/[<>&]/g, (letter) => `\\u00${letter.charCodeAt(0).toString(16)}`);
