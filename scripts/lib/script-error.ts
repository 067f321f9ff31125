import { MissingProgram } from "../../testing/programs/find-program.ts";

/** A problem that the user can solve. Only the message is printed, without a stack trace. */
export class ScriptError extends Error {}

/** Runs a command. Prints a message for expected errors and a stack trace for others. */
export async function runMain(work: () => Promise<unknown>): Promise<void> {
  try {
    await work();
  } catch (error) {
    console.error(
      error instanceof ScriptError || error instanceof MissingProgram ? `\n${error.message}` : error,
    );
    process.exit(1);
  }
}
