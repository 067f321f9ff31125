// @ts-nocheck
import { findProgram } from "../../testing/programs/find-program.ts";
import { toRepoPath } from "../lib/paths.ts";
import { runNode } from "../lib/run.ts";
import { say } from "../lib/say.ts";
import { ScriptError } from "../lib/script-error.ts";
import { toRow } from "./statistics.ts";

/** Consul's requests, responses and CPU time per minute, with and without an open page. */
export async function measureLoad({ keys, minutes, environment }) {
  const chromium = await findProgram("chromium", { fetch: true, say });
  const args = [toRepoPath("scripts", "bench", "load.ts"), String(keys), String(minutes)];
  const { code, output } = await runNode(args, { env: { ...environment, CHROMIUM_BIN: chromium.path } });
  if (code !== 0) throw new ScriptError(`The load on Consul could not be measured:\n${output.slice(-2_000)}`);
  const { results } = JSON.parse(output.slice(output.indexOf('{"results"')));
  return results.map(({ name, requests, bytes, cpuMs, checks }) =>
    toRow({
      name: `load per minute, ${name}`,
      ours: `${requests.toFixed(0)} requests, ${(bytes / 1_000).toFixed(0)} kB`,
      rival: `Consul ${cpuMs.toFixed(0)} ms`,
      note: `${checks.toFixed(2)} deletion checks`,
    }),
  );
}
