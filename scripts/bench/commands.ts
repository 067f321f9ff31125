// @ts-nocheck
import { spawn } from "node:child_process";
import { run } from "../lib/run.ts";
import { ScriptError } from "../lib/script-error.ts";

/** Runs a command and measures it from outside. */
export async function timeCommand(command, args, options = {}) {
  const startedAt = performance.now();
  const { code, output } = await run(command, args, options);
  const ms = performance.now() - startedAt;
  if (code !== 0) throw new ScriptError(`${command} ended with code ${code}: ${output.slice(0, 500)}`);
  return { ms, output };
}

/** Fails for statuses from 400 on. */
export const timeCurl = (...args) => timeCommand("curl", ["--silent", "--show-error", "--fail", ...args]);

/** Runs `consul snapshot` with these arguments against the stage's Consul, and measures it. */
export const timeConsulSnapshotCommand = ({ consulBinary, stage }, ...args) =>
  timeCommand(consulBinary, ["snapshot", ...args], { env: { CONSUL_HTTP_ADDR: stage.consul.address } });

/** Flushes the page cache, so that earlier writes don't slow down the next run. */
export async function settleDisk() {
  await timeCommand("sync", []);
}

/** Sees whether a command can be started at all. */
export function canStart(command, args) {
  return new Promise((resolve) => {
    const child = spawn(command, args, { stdio: "ignore" });
    child.once("error", () => resolve(false));
    child.once("exit", () => resolve(true));
  });
}
