import { isUtf8 } from "node:buffer";
import { createArchiveVerifier, type KvRecord } from "#core/engine/archive/index.ts";
import { countOf } from "#core/kernel/words.ts";
import type { ArchiveFile } from "./archive-file.ts";
import { type ExitCode, exitCodes } from "./exit.ts";
import { complainOfFindings } from "./findings-text.ts";
import { createHeldOutput } from "./held-output.ts";
import { type CommandIo, complain } from "./io.ts";
import { visible } from "./visible-text.ts";

const namedMax = 20;

/**
 * Writes the keys that start with a prefix as `consul kv export` does. The list is only closed after the whole archive
 * is verified, so `consul kv import` rejects the output of an invalid one.
 */
export async function exportKeys(archive: ArchiveFile, prefix: string, io: CommandIo): Promise<ExitCode> {
  // Consul ignores a slash at the start, too.
  const prefixBytes = Buffer.from(prefix.replace(/^\//, ""));
  const heldOutput = createHeldOutput(io.out);
  const entries: string[] = [];
  const leftOutLines: string[] = [];
  const refusedLines: string[] = [];
  const counts = { written: 0, leftOut: 0, refused: 0 };
  const kv = (record: KvRecord): void => {
    if (!prefixBytes.equals(record.key.subarray(0, prefixBytes.length))) return;
    const key = Buffer.from(record.key).toString("utf8");
    const fault = importFault(key, record);
    if (fault === null) entries.push(`${counts.written++ === 0 ? "[" : ","}\n${toEntry(key, record)}`);
    else if (counts.leftOut++ < namedMax) leftOutLines.push(`  ${visible(key)}: ${fault}`);
    if (fault === null && isRefusedByNewerConsul(key) && counts.refused++ < namedMax)
      refusedLines.push(`  "${visible(key)}"`);
  };
  const verifier = createArchiveVerifier({ values: true, visitor: { kv } });
  for await (const chunk of archive.open()) {
    // A small piece of an archive can unpack to very many keys.
    for (let at = 0; at < chunk.length; at += pieceBytes) {
      await verifier.write(chunk.subarray(at, at + pieceBytes));
      await heldOutput.write(entries.splice(0).join(""));
    }
  }
  const report = await verifier.end();
  io.progress.hide();
  if (!report.ok) {
    heldOutput.drop();
    await complainOfFindings(io, archive.name, report);
    return exitCodes.found;
  }
  await heldOutput.write(`${entries.join("")}${counts.written === 0 ? "[" : "\n"}]\n`);
  await heldOutput.release();
  if (counts.written + counts.leftOut === 0) await complain(io, "No keys found. The export is empty.");
  if (counts.refused > 0) {
    const warning = `The export has ${countOf(counts.refused, "key")} that Consul 1.22 and later reject, as do recent patch releases of earlier versions. The import stops at the first such key, unless the agent has disable_kv_key_validation.`;
    await complain(io, withNames(warning, refusedLines, counts.refused));
  }
  if (counts.leftOut === 0) return exitCodes.fine;
  const problem = `Left out ${countOf(counts.leftOut, "key")} that consul kv import can't write. Use a partial restore, or --get-id.`;
  await complain(io, withNames(problem, leftOutLines, counts.leftOut));
  return exitCodes.found;
}

const pieceBytes = 64 * 1024;

const withNames = (text: string, nameLines: readonly string[], count: number): string =>
  [text, ...nameLines, ...(count > nameLines.length ? ["  …"] : [])].join("\n");

/** Consul refuses a blank at either end. In a name that is validly percent-encoded, it refuses any blank and two dots. */
function isRefusedByNewerConsul(key: string): boolean {
  const isEncoded = key.includes("%") && !/%(?![0-9a-f]{2})/i.test(key);
  return /^ | $/.test(key) || (isEncoded && / |%20|(?:\.|%2e){2}/i.test(key));
}

/**
 * Why `consul kv import` can't write a key, or null. The import puts each key into the path of a URL. With a
 * name that doesn't fit there, it would stop, write a different key, or write nothing.
 */
function importFault(key: string, { key: bytes, value, valueBytes }: KvRecord): string | null {
  if (!isUtf8(bytes) || /[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/u.test(key)) return "its name isn't printable text";
  if (/^\/|\/\/|(?:^|\/)\.\.?(?:\/|$)/.test(key)) return "its path has an empty part, . or ..";
  return value === null && valueBytes > 0 ? "its value is too large" : null;
}

function toEntry(key: string, { flags, value, namespace, partition }: KvRecord): string {
  const fields = [
    `"key": ${goString(key)}`,
    // Flags have 64 bits, more than a number of JavaScript.
    `"flags": ${flags}`,
    `"value": "${value === null ? "" : Buffer.from(value).toString("base64")}"`,
    // Community Edition rejects these fields, even with the default.
    ...Object.entries({ namespace, partition })
      .filter(([, name]) => name !== "" && name !== "default")
      .map(([field, name]) => `"${field}": ${goString(name)}`),
  ];
  return `\t{\n\t\t${fields.join(",\n\t\t")}\n\t}`;
}

/** Go escapes the characters of HTML. */
const goString = (text: string): string =>
  JSON.stringify(text).replaceAll(/[<>&]/g, (letter) => `\\u00${letter.charCodeAt(0).toString(16)}`);
