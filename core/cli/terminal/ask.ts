import { createInterface } from "node:readline";
import type { CommandIo } from "../io.ts";

/** Whether a user can answer questions. */
export const hasTerminal = (): boolean => process.stdin.isTTY === true;

/** Asks a question on stderr and reads one line from the terminal. Ctrl-D gives an empty answer. */
export async function askOnTerminal(io: CommandIo, question: string): Promise<string> {
  await io.errors.write(question);
  await io.errors.flush();
  using lines = createInterface({ input: process.stdin });
  for await (const line of lines) return line.trim();
  return "";
}
