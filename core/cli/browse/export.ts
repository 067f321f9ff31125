import { describeMixedPartitions, exportKeys } from "#core/engine/archive/index.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { type ExitCode, exitCodes } from "../exit.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import type { ArchiveFile } from "../sources/archive-file.ts";
import { createBufferedOutput } from "../terminal/buffered-output.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { printArchiveFindings } from "../terminal/findings-text.ts";

const namesMax = 20;

/** Prints the export of the keys that start with a prefix, and names those that `consul kv import` can't write. */
export async function writeKvExport(archive: ArchiveFile, prefix: string, io: CommandIo): Promise<ExitCode> {
  const bufferedOutput = createBufferedOutput(io.out);
  const leftOutLines: string[] = [];
  const refusedLines: string[] = [];
  const counts = { keys: 0, leftOut: 0, refused: 0 };
  const partitions = new Set<string>();
  let isIntact = false;
  // Consul ignores a slash at the start, too.
  const pieces = exportKeys(archive.open(), prefix.replace(/^\//, ""), {
    onKey(key, fault, partition) {
      counts.keys += 1;
      if (fault === null) partitions.add(partition);
      if (fault !== null && counts.leftOut++ < namesMax)
        leftOutLines.push(`  ${escapeForTerminal(key)}: ${fault}`);
      if (fault === null && isRefusedByNewerConsul(key) && counts.refused++ < namesMax)
        refusedLines.push(`  "${escapeForTerminal(key)}"`);
    },
    async onReport(report) {
      io.progress.hide();
      isIntact = report.ok;
      if (!isIntact) await printArchiveFindings(io, archive.name, report);
      return isIntact;
    },
  });
  for await (const piece of pieces) if (piece !== "") await bufferedOutput.write(piece);
  if (!isIntact) return exitCodes.found;
  await bufferedOutput.release();
  if (counts.keys === 0) await printToStderr(io, "No keys found. The export is empty.");
  const mixedPartitionsText = describeMixedPartitions(partitions);
  if (mixedPartitionsText !== null) {
    const todo = 'Split it by the field "partition", and import each part into its own partition.';
    await printToStderr(io, `The export ${escapeForTerminal(mixedPartitionsText)}. ${todo}`);
  }
  if (counts.refused > 0) {
    const warning = `The export has ${formatCountWithNoun(counts.refused, "key")} that Consul 1.22 and later reject, as do recent patch releases of earlier versions. The import stops at the first such key, unless the agent has disable_kv_key_validation.`;
    await printToStderr(io, appendNameLines(warning, refusedLines, counts.refused));
  }
  if (counts.leftOut === 0) return exitCodes.fine;
  const problem = `Left out ${formatCountWithNoun(counts.leftOut, "key")} that consul kv import can't write. Use a partial restore, or --get-id.`;
  await printToStderr(io, appendNameLines(problem, leftOutLines, counts.leftOut));
  return exitCodes.found;
}

const appendNameLines = (text: string, nameLines: readonly string[], count: number): string =>
  [text, ...nameLines, ...(count > nameLines.length ? ["  …"] : [])].join("\n");

/** Consul refuses a blank at either end. In a name that is validly percent-encoded, it refuses any blank and two dots. */
function isRefusedByNewerConsul(key: string): boolean {
  const isEncoded = key.includes("%") && !/%(?![0-9a-f]{2})/i.test(key);
  return /^ | $/.test(key) || (isEncoded && / |%20|(?:\.|%2e){2}/i.test(key));
}
