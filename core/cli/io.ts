import type { Output } from "./terminal/output.ts";
import type { TerminalProgress } from "./terminal/progress.ts";

/** The parts of the process that a command can use. */
export type CommandIo = {
  readonly out: Output;
  readonly errors: Output;
  readonly progress: TerminalProgress;
};

/** Prints a sentence on stderr, after all earlier output. */
export async function printToStderr(io: CommandIo, sentence: string): Promise<void> {
  // Even if the output failed, this message is still needed.
  await io.out.flush().catch(() => undefined);
  await io.errors.write(`snapkeep: ${sentence}\n`);
  await io.errors.flush();
}

export const writeJson = (io: CommandIo, value: unknown): Promise<void> | undefined =>
  io.out.write(`${JSON.stringify(value)}\n`);

/** Prints what a command has done: as sentences, or as JSON with the sentences in `lines`. */
export async function writeResult(
  io: CommandIo,
  format: "text" | "json",
  result: object,
  lines: readonly string[],
): Promise<void> {
  await io.out.write(`${format === "json" ? JSON.stringify({ ...result, lines }) : lines.join("\n")}\n`);
}
