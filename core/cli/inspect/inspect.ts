import { readFile } from "node:fs/promises";
import path from "node:path";
import {
  type Inspection,
  inspectArchive,
  inspectState,
  toConsulInspectJson,
} from "#core/engine/archive/index.ts";
import { parseArgumentsWithFormat, parseWholeNumberFlag, requirePositionals } from "../arguments.ts";
import { inspectCommand } from "../commands/files.ts";
import { type ExitCode, exitCodes } from "../exit.ts";
import { type CommandIo, writeJson } from "../io.ts";
import { type ArchiveFile, toUnreadableFileError } from "../sources/archive-file.ts";
import { assertSourceFlagsHaveLatest, openArchiveArgument } from "../sources/find-archive.ts";
import { printArchiveFindings } from "../terminal/findings-text.ts";
import { type Inspected, writeInspection } from "./inspect-text.ts";

/** `snapkeep inspect FILE`. For a damaged archive, it shows the data before the fault and a warning. */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, inspectCommand.flags);
  const [name = ""] = requirePositionals(positionals, 1, 1, "one FILE");
  const options = {
    kvDepth: parseWholeNumberFlag("kv-depth", values["kv-depth"]),
    kvFilter: values["kv-filter"],
  };
  assertSourceFlagsHaveLatest([name], values);
  const archive = await openArchiveArgument(name, values, io);
  const { report, inspection } = await inspectFile(archive, options).catch((error: unknown) =>
    Promise.reject(toUnreadableFileError(name, error)),
  );
  io.progress.hide();
  const kvDetails = values["kv-details"] === true;
  if (format === "full") {
    const { ok, findings, meta, lastIndex } = report;
    await writeJson(io, { file: archive.name, ok, findings, meta, lastIndex, inspection });
  } else if (format === "pretty") {
    if (report.meta !== null) await writeInspection(io.out.write, { report, inspection }, kvDetails);
  } else if (report.ok) {
    // Programs that read Consul's JSON must not get a partial result. Consul itself prints none either.
    const shownInspection = kvDetails ? inspection : withoutKeys(inspection);
    await io.out.write(`${toConsulInspectJson(report, shownInspection)}\n`);
  }
  await printArchiveFindings(io, archive.name, report);
  return report.ok ? exitCodes.fine : exitCodes.found;
}

/** A file with this name comes from a raft server's data folder. Consul also checks the name. */
async function inspectFile(
  archive: ArchiveFile,
  options: { kvDepth: number | undefined; kvFilter: string | undefined },
): Promise<Inspected> {
  if (archive.file === null || path.basename(archive.file) !== "state.bin") {
    return await inspectArchive(archive.open(), options);
  }
  const metaJson = await readFile(path.join(path.dirname(archive.file), "meta.json"));
  return await inspectState(archive.open(), metaJson, options);
}

/** Without `-kvdetails`, Consul doesn't count keys. */
function withoutKeys(inspection: Inspection): Inspection {
  return { ...inspection, kv: { ...inspection.kv, prefixes: [], unlisted: { count: 0, bytes: 0 } } };
}
