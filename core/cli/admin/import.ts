import { open, readdir, stat } from "node:fs/promises";
import path from "node:path";
import { kindOfFile, startBytes } from "#core/archive/index.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { countOf } from "#core/kernel/words.ts";
import type { LocalRuntime } from "#core/runtime/index.ts";
import { names, oneOf, parseArguments } from "../arguments.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import { visible } from "../visible-text.ts";
import { importAgent } from "./import-agent.ts";
import { withRecords } from "./with-records.ts";

const flags = {
  cluster: { type: "string" },
  "dry-run": { type: "boolean" },
  format: { type: "string" },
  json: { type: "boolean" },
} as const;

/** The result for one file, as printed by `--format json`. */
type FileImport =
  | { readonly file: string; readonly outcome: "imported"; readonly id: string; readonly how: string }
  | { readonly file: string; readonly outcome: "known"; readonly id: string }
  | {
      readonly file: string;
      readonly outcome: "bad";
      readonly codes: readonly string[];
      readonly text: string;
    }
  | { readonly file: string; readonly outcome: "unreadable"; readonly text: string }
  /** Not an archive, whatever its name. It is listed so that no archive is missed, but the exit code stays 0. */
  | { readonly file: string; readonly outcome: "other"; readonly text: string };

/** snapkeep import FOLDER, or snapkeep import agent.json */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals } = parseArguments(args, flags);
  const format = oneOf("format", values.format, ["text", "json"], values.json === true ? "json" : "text");
  const [folder = ""] = names(positionals, 1, 1, "one FOLDER, or the agent's configuration");
  const isFile = (await stat(folder).catch(() => null))?.isFile() ?? false;
  if (isFile && folder.toLowerCase().endsWith(".json"))
    return importAgent(
      folder,
      { cluster: values.cluster ?? "consul", isDry: values["dry-run"] === true, format },
      io,
    );
  if (values["dry-run"] === true) throw new UsageError("--dry-run only works with an agent configuration.");
  const files = await archivesIn(folder);
  return withRecords((local) =>
    local.importing(async (importFile) => {
      const cluster = await clusterOf(local, values.cluster);
      const isInStore = await isSameFolder(folder, local.archivesFolder);
      const counts = { imported: 0, known: 0, bad: 0, unreadable: 0, other: 0 };
      for (const { name, file, bytes, isFolder } of files) {
        const onBytes = (more: number) => io.progress.add(name, more, bytes);
        const one = await importOne(name, async () => {
          const foreign = isFolder ? "This is a folder. Import it separately." : await foreignTo(name, file);
          return foreign ?? (await importFile({ file, isInStore, ...cluster, onBytes }));
        });
        io.progress.hide();
        counts[one.outcome] += 1;
        await (format === "json" ? io.out.write(`${JSON.stringify(one)}\n`) : tell(io, one));
        // Flush after each file, because the next one can be large.
        await io.out.flush();
      }
      if (format === "text") await io.out.write(`${sumUp(counts)}\n`);
      return counts.bad + counts.unreadable > 0 ? exitCodes.found : exitCodes.fine;
    }),
  );
}

type ArchiveInFolder = { name: string; file: string; bytes: number; changedMs: number; isFolder: boolean };

/** Oldest first according to the files, so that each archive can be compared with the previous one. */
async function archivesIn(folder: string): Promise<ArchiveInFolder[]> {
  const found = await readdir(folder).catch((error: unknown) => {
    const why = error instanceof Error ? error.message : String(error);
    throw new UsageError(`Can't read folder ${visible(folder)}: ${visible(why)}.`);
  });
  const files: ArchiveInFolder[] = [];
  /** Other files in an archive folder. */
  const isOfStore = (name: string) =>
    name === ".snapkeep-archives" ||
    (name.endsWith(".contents") && found.includes(name.replace(/\.contents$/, ".snap")));
  for (const name of found.filter((each) => !isOfStore(each))) {
    const file = path.resolve(folder, name);
    const facts = await stat(file).catch(() => null);
    const isFolder = facts?.isDirectory() ?? false;
    if (facts === null || facts.isFile() || isFolder)
      files.push({ name, file, bytes: facts?.size ?? 0, changedMs: facts?.mtimeMs ?? 0, isFolder });
  }
  return files.sort((a, b) => a.changedMs - b.changedMs || (a.name < b.name ? -1 : 1));
}

/**
 * Recognizes files that need no verification. Archives can be named .tgz, .snapshot or .bak; a .snap file always counts
 * as an archive.
 */
async function foreignTo(name: string, file: string): Promise<string | null> {
  if (name.endsWith(".snap")) return null;
  if (name.endsWith("partial")) return "The file is still being written, or the write was interrupted.";
  const handle = await open(file, "r");
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(startBytes), 0, startBytes, 0);
    const found = kindOfFile(buffer.subarray(0, bytesRead));
    return found.kind === "other" ? found.text : null;
  } finally {
    await handle.close();
  }
}

/** Compares inodes, so that links and mounts don't matter. */
async function isSameFolder(one: string, other: string): Promise<boolean> {
  const [left, right] = await Promise.all([stat(one), stat(other).catch(() => null)]);
  return right !== null && left.dev === right.dev && left.ino === right.ino;
}

/** Finds a cluster by name or ID. Otherwise uses the name alone, because the cluster may no longer exist. */
async function clusterOf(local: LocalRuntime, wanted: string | undefined) {
  const known = await local.clusters.list();
  const found = known.find(({ id, name }) => name === wanted || id === wanted);
  return { clusterId: found?.id ?? null, clusterName: found?.name ?? wanted ?? "imported" };
}

type Import = Awaited<ReturnType<Parameters<Parameters<LocalRuntime["importing"]>[0]>[0]>>;

/** An unreadable file doesn't stop the import, but a store that can't be written does. */
async function importOne(file: string, work: () => Promise<Import | string>): Promise<FileImport> {
  try {
    const done = await work();
    if (typeof done === "string") return { file, outcome: "other", text: done };
    switch (done.kind) {
      case "imported":
        return { file, outcome: "imported", id: done.id, how: done.how };
      case "known":
        return { file, outcome: "known", id: done.id };
      case "bad": {
        const codes = done.findings.map(({ code }) => code);
        return { file, outcome: "bad", codes, text: done.findings[0]?.text ?? "The archive is invalid." };
      }
      default:
        return done satisfies never;
    }
  } catch (error) {
    if (isAppError(error) && error.code === "conflict")
      return { file, outcome: "unreadable", text: error.userMessage };
    if (error instanceof Error && "syscall" in error)
      return { file, outcome: "unreadable", text: `Can't read the file: ${error.message}.` };
    throw error;
  }
}

async function tell({ out }: CommandIo, one: FileImport): Promise<void> {
  const name = visible(one.file);
  switch (one.outcome) {
    case "imported":
      await out.write(`${name}: imported as ${one.id}, ${one.how}\n`);
      return;
    case "known":
      await out.write(`${name}: skipped, already in the history as ${one.id}\n`);
      return;
    case "bad":
      await out.write(`${name}: skipped, invalid archive. ${one.codes.join(", ")}: ${visible(one.text)}\n`);
      return;
    case "unreadable":
      await out.write(`${name}: skipped. ${visible(one.text)}\n`);
      return;
    case "other":
      await out.write(`${name}: ignored. ${visible(one.text)}\n`);
      return;
    default:
      one satisfies never;
  }
}

function sumUp({ imported, known, bad, unreadable, other }: Record<FileImport["outcome"], number>): string {
  const parts = [`${countOf(imported, "archive")} imported`];
  if (known > 0) parts.push(`${known} already in the history`);
  if (bad > 0) parts.push(`${bad} invalid`);
  if (unreadable > 0) parts.push(`${unreadable} unreadable`);
  if (other > 0) parts.push(`${other} ignored`);
  return `${parts.join(", ")}.`;
}
