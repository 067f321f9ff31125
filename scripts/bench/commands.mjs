import { spawn } from "node:child_process";
import { run } from "../lib/run.mjs";
import { Trouble } from "../lib/trouble.mjs";

/** Runs a command and measures it from outside. */
export async function timed(command, args, options = {}) {
  const startedAt = performance.now();
  const { code, output } = await run(command, args, options);
  const ms = performance.now() - startedAt;
  if (code !== 0) throw new Trouble(`${command} ended with code ${code}: ${output.slice(0, 500)}`);
  return { ms, output };
}

/** Fails for statuses from 400 on. */
export const curl = (...args) => timed("curl", ["--silent", "--show-error", "--fail", ...args]);

/** Runs `consul snapshot` with these arguments against the stage's Consul, and measures it. */
export const timeConsulSnapshotCommand = ({ consulBinary, stage }, ...args) =>
  timed(consulBinary, ["snapshot", ...args], { env: { CONSUL_HTTP_ADDR: stage.consul.address } });

/** Flushes the page cache, so that earlier writes don't slow down the next run. */
export async function settleDisk() {
  await timed("sync", []);
}

/** Sees whether a command can be started at all. */
export function isThere(command, args) {
  return new Promise((resolve) => {
    const child = spawn(command, args, { stdio: "ignore" });
    child.once("error", () => resolve(false));
    child.once("exit", () => resolve(true));
  });
}
