#!/usr/bin/env node
// The command `snapkeep`. It is bundled into the single file dist/snapkeep.mjs. In a checkout, scripts/snapkeep.mjs
// starts it.
import { exitCodes } from "./exit.ts";
import { runCommandLine } from "./run.ts";
import { applyServiceSettings } from "./service/settings.ts";
import { createOutput } from "./terminal/output.ts";
import { createTerminalProgress } from "./terminal/progress.ts";

const progress = createTerminalProgress(process.stderr);
// No cleanup is necessary: commands only read, a drill's Consul ends with the process, and a restore prints its own
// warning.
process.on("SIGINT", () => {
  progress.hide();
  process.exit(exitCodes.interrupted);
});
const hint = applyServiceSettings(process.argv.slice(2), "folders");
const exitCode = await runCommandLine(process.argv.slice(2), {
  out: createOutput(process.stdout, progress.hide),
  errors: createOutput(process.stderr, progress.hide),
  progress,
});
// Most of these commands need no data folder, so the hint only follows a failure.
if (hint !== null && exitCode === exitCodes.wrongUse) process.stderr.write(`${hint}\n`);
// Exits immediately, because an open file or pipe would keep the process alive.
process.exit(exitCode);
