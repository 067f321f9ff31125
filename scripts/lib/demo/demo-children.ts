// @ts-nocheck
// Starts the demo's two TypeScript programs. demo-program.ts is their side of the messages.
import { nodeFlags } from "../../../testing/node-flags.ts";
import { start } from "../run.ts";
import { withStep } from "../say.ts";
import { ScriptError } from "../script-error.ts";
import { withoutOwnSettings } from "../tests/test-sandbox.ts";

/** Resolves with what the program reports when it is ready. */
function waitForResult({ child, ended }, name, step) {
  return new Promise((resolve, reject) => {
    child.on("message", (message) => {
      if (message.kind === "doing") step.detail(message.text);
      if (message.kind === "ready") resolve(message.result);
      if (message.kind === "failed") reject(new ScriptError(`${name} failed: ${message.text}`));
    });
    void ended.then(({ output }) => reject(new ScriptError(`${name} exited.\n${output}`)));
  });
}

/** Starts the temporary Consul servers, which run until the demo ends. */
export function startConsul({ consulArguments }, binary, folder) {
  const env = { ...withoutOwnSettings(), CONSUL_BIN: binary.path, TMPDIR: folder };
  return withStep("Starting Consul", (step) =>
    waitForResult(start(process.execPath, consulArguments, { ipc: true, env }), "The demo's Consul", step),
  );
}

/**
 * Writes the story into the data folder that `env` names. Resolves with its accounts once the program has exited, so that
 * the server can have the folder.
 */
export function playStory(program, env, setting) {
  return withStep("Creating a week of sample data", async (step) => {
    const story = start(process.execPath, [...nodeFlags, program], { ipc: true, env });
    story.child.send(setting);
    const { accounts } = await waitForResult(story, "The demo's story", step);
    await story.ended;
    return accounts;
  });
}
