import {
  type ArchiveToCompare,
  type CompareResult,
  compareArchives,
  type Difference,
} from "#core/engine/archive/compare/index.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import { type ArchiveFile, toUnreadableFileError } from "../sources/archive-file.ts";
import { openArchiveArgument } from "../sources/find-archive.ts";
import { createBufferedOutput } from "../terminal/buffered-output.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { printArchiveFindings } from "../terminal/findings-text.ts";
import { type DiffCommandOptions, isSelectedDifference, parseDiffOptions } from "./options.ts";
import { createDiffPrinter, type DiffPrinter } from "./printer.ts";

type Archives = readonly [ArchiveFile, ArchiveFile];

/** `snapkeep diff A B`: the differences in `differenceOrder`, keys sorted by their bytes. */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const options = parseDiffOptions(args);
  const archives: Archives = [
    await openArchiveArgument(options.a, options.source, io),
    await openArchiveArgument(options.b, options.source, io),
  ];
  const pipe = archives.find(({ canReopen }) => !canReopen);
  if (options.values && pipe !== undefined) {
    throw new UsageError(
      `--values reads each archive twice, so ${escapeForTerminal(pipe.name)} can't be a pipe.`,
    );
  }
  try {
    const { result, count } = await (options.values ? printWithValues : printWhileComparing)(
      archives,
      options,
      io,
    );
    if (result.outcome === "compared") return count > 0 ? exitCodes.found : exitCodes.fine;
    await printArchiveFindings(io, options.a, result.reports[0]);
    await printArchiveFindings(io, options.b, result.reports[1]);
    if (result.outcome === "keys-unsorted") await printToStderr(io, unsortedSentence);
    return exitCodes.found;
  } catch (error) {
    throw toUnreadableFileError(`${options.a} or ${options.b}`, error);
  }
}

const unsortedSentence =
  "The keys in one archive are not sorted as Consul sorts them. Use a file instead of a pipe, and ignore the output above.";

type Printed = { readonly result: CompareResult; readonly count: number };

/** Lists the differences while the archives are being read. */
async function printWhileComparing(
  archives: Archives,
  options: DiffCommandOptions,
  io: CommandIo,
): Promise<Printed> {
  // JSON lines are written immediately. Each is complete, and the last one says whether they are valid.
  const bufferedOutput = options.format === "jsonl" ? null : createBufferedOutput(io.out);
  let printer: DiffPrinter = createDiffPrinter(options, (bufferedOutput ?? io.out).write);
  let count = 0;
  let isOutputInvalid = false;
  const result = await compare(archives, options, {
    onDifference: (difference) => {
      if (isOutputInvalid || !isSelectedDifference(options, difference)) return undefined;
      count += 1;
      return printer.add({ difference, values: null });
    },
    onRestart: () => {
      isOutputInvalid ||= count > 0 && bufferedOutput?.drop() !== true;
      count = 0;
      printer = isOutputInvalid ? printer : createDiffPrinter(options, (bufferedOutput ?? io.out).write);
    },
  });
  io.progress.hide();
  const outcome = isOutputInvalid
    ? ({ ...result, outcome: "keys-unsorted", summary: null } as const)
    : result;
  if (outcome.outcome !== "compared" && bufferedOutput?.drop() === true) {
    printer = createDiffPrinter(options, bufferedOutput.write);
  }
  await printer.end(outcome);
  await bufferedOutput?.release();
  return { result: outcome, count };
}

/** Lists the differences at the end, and reads both archives again for their values. */
async function printWithValues(
  archives: Archives,
  options: DiffCommandOptions,
  io: CommandIo,
): Promise<Printed> {
  const differences: Difference[] = [];
  const result = await compare(archives, options, {
    onDifference: (difference) => {
      if (isSelectedDifference(options, difference)) differences.push(difference);
      return undefined;
    },
    onRestart: () => void differences.splice(0),
  });
  const printer = createDiffPrinter(options, io.out.write);
  if (result.outcome === "compared") {
    const [{ readDifferenceValues }, { createRunFingerprinter }] = await Promise.all([
      import("./values.ts"),
      import("../contents/fingerprinter.ts"),
    ]);
    for await (const difference of readDifferenceValues(
      differences,
      archives,
      options,
      createRunFingerprinter(),
    )) {
      await printer.add(difference);
    }
  }
  io.progress.hide();
  await printer.end(result);
  return { result, count: differences.length };
}

type Listeners = {
  readonly onDifference: (difference: Difference) => Promise<void> | undefined;
  readonly onRestart: () => void;
};

function compare(
  [a, b]: Archives,
  { includeChurn }: DiffCommandOptions,
  { onDifference, onRestart }: Listeners,
): Promise<CompareResult> {
  const toArchiveSource = (archive: ArchiveFile): ArchiveToCompare =>
    archive.canReopen ? archive.open : archive.open();
  return compareArchives(toArchiveSource(a), toArchiveSource(b), {
    includeChurn,
    onDifference: (difference) => onDifference(difference) ?? undefined,
    onRestart,
  });
}
