#!/usr/bin/env node
// The commands that use Snapkeep's database: users, API tokens, the audit log. They are a separate program because of
// the database's native code. The other commands are a single file that runs anywhere.
import { exitCodes } from "../exit.ts";
import { runCommandLine } from "../run.ts";
import { applyServiceSettings } from "../service/settings.ts";
import { createOutput } from "../terminal/output.ts";
import { createTerminalProgress } from "../terminal/progress.ts";
import { adminCommands } from "./commands.ts";

const progress = createTerminalProgress(process.stderr);
process.on("SIGINT", () => {
  progress.hide();
  process.exit(exitCodes.interrupted);
});
const hint = applyServiceSettings(process.argv.slice(2), "all");
if (hint !== null) process.stderr.write(`${hint}\n`);
const exitCode = await runCommandLine(
  process.argv.slice(2),
  {
    out: createOutput(process.stdout, progress.hide),
    errors: createOutput(process.stderr, progress.hide),
    progress,
  },
  adminCommands,
);
process.exit(exitCode);
