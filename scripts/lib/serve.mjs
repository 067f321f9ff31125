import { spawn } from "node:child_process";
import { convertProcessSignalToExitCode } from "node:util";
import { serverEnvironment, serverFlags } from "./server-flags.mjs";

/**
 * Runs the console in a child process, because its memory settings only apply at a start. Ends with it.
 *
 * @param {string} program
 * @param {{ env?: Record<string, string>, atEnd?: () => void }} [options] additional variables; a function to call
 * after the console has ended
 */
export function serve(program, { env = {}, atEnd = () => {} } = {}) {
  const dieWithUs = new URL("./die-with-parent.mjs", import.meta.url).href;
  const child = spawn(process.execPath, [...serverFlags, "--import", dieWithUs, program], {
    stdio: ["inherit", "inherit", "inherit", "ipc"],
    env: { ...serverEnvironment, ...process.env, ...env, NODE_ENV: "production" },
  });
  for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"]))
    process.on(signal, () => child.kill(signal));
  child.once("exit", (code, signal) => {
    atEnd();
    process.exit(code ?? convertProcessSignalToExitCode(signal ?? "SIGKILL"));
  });
}
