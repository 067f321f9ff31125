import { findProgram } from "../../testing/programs/find-program.ts";
import type { Variables } from "../lib/run.ts";
import { say } from "../lib/say.ts";
import { runForResults } from "./commands.ts";
import type { ConsulLoad } from "./load.ts";
import { type BenchFigure, toRow } from "./statistics.ts";

/** Consul's requests, responses and CPU time per minute, with and without an open page. */
export async function measureLoad({
  keys,
  minutes,
  environment,
}: {
  keys: number;
  minutes: number;
  environment: Variables;
}): Promise<BenchFigure[]> {
  const chromium = await findProgram("chromium", { fetch: true, say });
  const env = { ...environment, CHROMIUM_BIN: chromium.path };
  const results = await runForResults<ConsulLoad[]>(
    "load.ts",
    [keys, minutes],
    env,
    "The load on Consul could not be measured",
  );
  return results.map(({ name, requests, bytes, cpuMs, checks }) =>
    toRow({
      name: `load per minute, ${name}`,
      ours: `${requests.toFixed(0)} requests, ${(bytes / 1_000).toFixed(0)} kB`,
      rival: `Consul ${cpuMs.toFixed(0)} ms`,
      note: `${checks.toFixed(2)} deletion checks`,
    }),
  );
}
