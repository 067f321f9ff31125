// Starts the demo's two programs. demo-program.ts is their side of the messages.
import { nodeFlags } from "../../../testing/node-flags.ts";
import type { InstalledProgram } from "../../../testing/programs/find-program.ts";
import { type RunningCommand, start, type Variables } from "../run.ts";
import { type ProgressStep, withStep } from "../say.ts";
import { ScriptError } from "../script-error.ts";
import { withoutOwnSettings } from "../tests/test-sandbox.ts";
import type { DemoConsul } from "./demo-consul.ts";
import type { DemoMessage } from "./demo-program.ts";
import type { Setting } from "./story/stage.ts";
import type { Account } from "./story/team.ts";

/** Resolves with what the program reports when it is ready. */
function waitForResult<Result>(
  { child, ended }: RunningCommand,
  name: string,
  step: ProgressStep,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    child.on("message", (message: DemoMessage<Result>) => {
      if (message.kind === "doing") step.detail(message.text);
      if (message.kind === "ready") resolve(message.result);
      if (message.kind === "failed") reject(new ScriptError(`${name} failed: ${message.text}`));
    });
    void ended.then(({ output }) => reject(new ScriptError(`${name} exited.\n${output}`)));
  });
}

/** Starts the temporary Consul servers, which run until the demo ends. */
export function startConsul(
  consulArguments: string[],
  binary: InstalledProgram,
  folder: string,
): Promise<DemoConsul> {
  const env = { ...withoutOwnSettings(), CONSUL_BIN: binary.path, TMPDIR: folder };
  return withStep("Starting Consul", (step) =>
    waitForResult(start(process.execPath, consulArguments, { ipc: true, env }), "The demo's Consul", step),
  );
}

/**
 * Writes the story into the data folder that `env` names. Resolves with its accounts once the program has exited, so that
 * the server can have the folder.
 */
export function playStory(program: string, env: Variables, setting: Setting): Promise<Account[]> {
  return withStep("Creating a week of sample data", async (step) => {
    const story = start(process.execPath, [...nodeFlags, program], { ipc: true, env });
    story.child.send(setting);
    const { accounts } = await waitForResult<{ accounts: Account[] }>(story, "The demo's story", step);
    await story.ended;
    return accounts;
  });
}
