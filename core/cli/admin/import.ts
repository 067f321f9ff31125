import { stat } from "node:fs/promises";
import path from "node:path";
import { detectFileKind } from "#core/engine/archive/index.ts";
import { decodeText } from "#core/kernel/files/text-file.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { type LocalRuntime, readAgentFile } from "#core/runtime/index.ts";
import { parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { importCommand } from "../commands/database.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import { type CommandIo, printToStderr, writeJson } from "../io.ts";
import { readLocalFileStart, toUnreadableFileError as toUsageError } from "../sources/archive-file.ts";
import { listFilesOldestFirst } from "../sources/files-in-folder.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { type FileImport, importFile } from "./import-file.ts";
import { withDatabase } from "./with-database.ts";

/** snapkeep import FOLDER, snapkeep import FILE, or snapkeep import agent.json */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, importCommand.flags);
  const [source = ""] = requirePositionals(
    positionals,
    1,
    1,
    "one FOLDER or FILE, or the agent's configuration",
  );
  const { cluster, "dry-run": isDry = false, "reduce-backups": mayReduce = false } = values;
  if (cluster?.trim() === "") throw new UsageError("--cluster needs a name.");
  if (
    await isSnapshotAgentConfig(source).catch((error: unknown) => Promise.reject(toUsageError(source, error)))
  )
    return importSnapshotAgentConfig(source, { cluster: cluster ?? "consul", isDry, mayReduce, format }, io);
  if (isDry || mayReduce)
    throw new UsageError(`--${isDry ? "dry-run" : "reduce-backups"} only works with an agent configuration.`);
  return withDatabase((local) => importArchives(local, { source, cluster, format }, io));
}

/** Whether the file is a snapshot agent's configuration. A JSON list, such as exported keys, never is. */
async function isSnapshotAgentConfig(source: string): Promise<boolean> {
  if (!(await stat(source)).isFile()) return false;
  const start = await readLocalFileStart(source);
  const fileKind = detectFileKind(start);
  const text = decodeText(start).trimStart();
  if (fileKind.kind !== "other" || fileKind.inside !== "nothing" || text.startsWith("[")) return false;
  return /\.(?:json|hcl)$/i.test(source) || text.includes("snapshot_agent");
}

type ImportOptions = { source: string; cluster: string | undefined; format: "text" | "json" };

async function importArchives(local: LocalRuntime, options: ImportOptions, io: CommandIo): Promise<ExitCode> {
  const files = await listFilesOldestFirst(options.source);
  const cluster = await resolveOptionalClusterLabel(local, options.cluster);
  const counts = { imported: 0, known: 0, bad: 0, unreadable: 0, other: 0 };
  const unassigned: string[] = [];
  await local.runImportSession(async (store) => {
    for (const folderFile of files) {
      const { file } = folderFile;
      const isInStore = await isSameFolder(path.dirname(file), local.archivesFolder);
      const onBytes = (bytes: number) => io.progress.add(folderFile.name, bytes, folderFile.bytes);
      const results = importFile(folderFile, async (name, content) => {
        const stored = await store({ file, name, isInStore, cluster, onBytes }, content);
        if (isInStore && stored.kind !== "bad" && !stored.hasCluster) unassigned.push(file);
        return stored;
      });
      for await (const result of results) {
        io.progress.hide();
        counts[result.outcome] += 1;
        await (options.format === "json" ? writeJson(io, result) : writeFileResult(io, result));
        // Flush after each file, because the next one can be large.
        await io.out.flush();
      }
    }
  });
  if (options.format === "text") await io.out.write(`${formatImportSummary(counts)}\n`);
  if (counts.imported + unassigned.length > 0 && cluster?.clusterId === null)
    await printToStderr(
      io,
      `No cluster named ${escapeForTerminal(cluster.clusterName)}. ${counts.imported > 0 ? "The snapshots get this name, but no cluster's retention or destinations apply to them." : "Connect it, and import again."}`,
    );
  if (unassigned.length > 0 && cluster === null) await printToStderr(io, describeUnassignedFiles(unassigned));
  if (counts.bad + counts.unreadable > 0) return exitCodes.found;
  if (counts.imported + counts.known > 0) return exitCodes.fine;
  await printToStderr(io, `No Consul snapshot found in ${escapeForTerminal(options.source)}.`);
  // A nightly job can find its folder empty. A file that the user has named was meant to be an archive.
  return (await stat(options.source)).isDirectory() ? exitCodes.fine : exitCodes.found;
}

/** Names the files, because `--cluster` for the whole folder would also assign those of other clusters. */
const describeUnassignedFiles = (files: readonly string[]): string =>
  [
    `The datacenter of ${formatCountWithNoun(files.length, "archive")} is unknown, so no datacenter offers ${files.length === 1 ? "it" : "them"} for a restore. Connect each cluster, take a snapshot, and import again. If a cluster has new servers, import each of its files with --cluster, not the whole folder. To see a file's servers, run tar -xzOf FILE meta.json. Without a datacenter:`,
    ...files.map((file) => `  ${escapeForTerminal(file)}`),
  ].join("\n");

/** Compares inodes, so that links and mounts don't matter. */
async function isSameFolder(folder: string, otherFolder: string): Promise<boolean> {
  const [left, right] = await Promise.all([stat(folder), stat(otherFolder).catch(() => null)]);
  return right !== null && left.dev === right.dev && left.ino === right.ino;
}

/** Finds a cluster by name or ID. Otherwise uses the name alone, because the cluster may no longer exist. */
async function resolveOptionalClusterLabel(local: LocalRuntime, nameOrId: string | undefined) {
  if (nameOrId === undefined) return null;
  const cluster = await local.clusters.findByNameOrId(nameOrId);
  return { clusterId: cluster?.id ?? null, clusterName: cluster?.name ?? nameOrId };
}

async function writeFileResult({ out }: CommandIo, result: FileImport): Promise<void> {
  const name = escapeForTerminal(result.file);
  switch (result.outcome) {
    case "imported":
      await out.write(
        `${name}: imported as ${result.id}, ${result.how === "left" ? "left in place" : result.how}\n`,
      );
      return;
    case "known":
      await out.write(
        result.assignedTo === undefined
          ? `${name}: skipped, already in the history as ${result.id}\n`
          : `${name}: already in the history as ${result.id}, now assigned to ${escapeForTerminal(result.assignedTo)}\n`,
      );
      return;
    case "bad":
      await out.write(
        `${name}: skipped, invalid archive. ${result.codes.join(", ")}: ${escapeForTerminal(result.text)}\n`,
      );
      return;
    case "unreadable":
      await out.write(`${name}: skipped. ${escapeForTerminal(result.text)}\n`);
      return;
    case "other":
      await out.write(`${name}: ignored. ${escapeForTerminal(result.text)}\n`);
      return;
    default:
      result satisfies never;
  }
}

function formatImportSummary({
  imported,
  known,
  bad,
  unreadable,
  other,
}: Record<FileImport["outcome"], number>): string {
  const parts = [`${formatCountWithNoun(imported, "archive")} imported`];
  if (known > 0) parts.push(`${known} already in the history`);
  if (bad > 0) parts.push(`${bad} invalid`);
  if (unreadable > 0) parts.push(`${unreadable} unreadable or refused`);
  if (other > 0) parts.push(`${other} ignored`);
  return `${parts.join(", ")}.`;
}

type Options = { cluster: string; isDry: boolean; mayReduce: boolean; format: "text" | "json" };

/** snapkeep import agent.json: imports the configuration of Consul Enterprise's snapshot agent. */
async function importSnapshotAgentConfig(file: string, options: Options, io: CommandIo): Promise<ExitCode> {
  const { isDry, mayReduce, format } = options;
  const writeLine = (json: object, text: string) =>
    io.out.write(`${format === "json" ? JSON.stringify(json) : escapeForTerminal(text)}\n`);
  return withDatabase(async (local) => {
    const existingCluster =
      options.cluster === undefined ? undefined : await local.clusters.findByNameOrId(options.cluster);
    const cluster = existingCluster?.name ?? options.cluster;
    const { settings, lines, leftOut } = readAgentFile(file, cluster, existingCluster);
    for (const line of lines) await writeLine(line, `${line.key}: ${line.verdict}. ${line.text}`);
    // A new cluster has no backups that its first rules could reduce.
    const isAllowed = (reductions: readonly string[]) =>
      mayReduce || existingCluster === undefined || reductions.length === 0;
    const { changes, reductions } = await local.applySettings(
      settings,
      (preview) => !isDry && isAllowed(preview.reductions),
    );
    for (const { setting, before, after } of changes) {
      const text = `${JSON.stringify(before)} → ${JSON.stringify(after)}`;
      await writeLine({ key: setting, verdict: "replaced", text, before, after }, `${setting}: ${text}`);
    }
    if (!isAllowed(reductions)) {
      const effect = `The import would ${reductions.join("; ")}.`;
      await printToStderr(
        io,
        escapeForTerminal(`Nothing was changed. ${effect} To do that, add --reduce-backups.`),
      );
      return exitCodes.found;
    }
    for (const reduction of existingCluster === undefined ? [] : reductions) {
      const text = `Snapkeep ${isDry ? "would" : "will"} ${reduction}.`;
      await writeLine({ key: "backups", verdict: "reduced", text }, `backups: reduced. ${text}`);
    }
    const { addresses = [] } = settings.clusters[0] ?? {};
    const cron = settings.schedules[0]?.cron;
    const summary = `cluster ${cluster} at ${addresses.join(", ")}, ${cron === undefined ? "no schedule" : `schedule ${cron}`}`;
    if (format === "text")
      await io.out.write(`${isDry ? "Would set" : "Set"}: ${escapeForTerminal(summary)}.\n`);
    if (format === "text" && settings.destinations.length > 0)
      await io.out.write(
        "A new destination gets no copies until you decide on its encryption, on the Destinations page.\n",
      );
    if (leftOut.length === 0) return exitCodes.fine;
    await printToStderr(
      io,
      `Not imported: ${escapeForTerminal(leftOut.join(", "))}. Set that up before you stop the agent.`,
    );
    return exitCodes.found;
  });
}
