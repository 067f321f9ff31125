import { spawn } from "node:child_process";
import { once } from "node:events";
import { describe, expect, it } from "vitest";
import { builtProgram } from "#testing/built-program.ts";
import { keepLog } from "#testing/evidence.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { makeTempFolder, registerChild } from "#testing/leftovers.ts";
import { nodeFlags } from "#testing/node-flags.ts";
import { startPostgres } from "#testing/servers/postgres.ts";
import { waitFor } from "#testing/wait-for.ts";

const main = builtProgram("main");

/** Starts the built server. */
function start(port: number, env: Record<string, string>) {
  const child = spawn(process.execPath, [...nodeFlags, main], {
    stdio: ["ignore", "pipe", "pipe"],
    env: { PATH: process.env.PATH ?? "", NODE_ENV: "production", SNAPKEEP_PORT: String(port), ...env },
  });
  registerChild(child);
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding("utf8").on("data", keepLog);
  const ask = async (path: string): Promise<string> => {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, { headers: { Accept: "text/html" } });
    return `${answer.status} ${await answer.text()}`;
  };
  return {
    ask,
    says: (words: string) =>
      waitFor(`"${words}"`, async () => ((await ask("/readyz")) === `200 ${words}\n` ? true : null)),
    async end(signal: NodeJS.Signals): Promise<number | null> {
      const ended = once(child, "exit");
      child.kill(signal);
      return (await ended)[0] as number | null;
    },
  };
}

describe("two servers on one PostgreSQL database", () => {
  it("show the same pages, and a browser that opens one during a takeover gets it", async () => {
    const postgres = await startPostgres();
    const { ports, release } = await reservePorts(3);
    const [firstPort = 0, secondPort = 0, metricsPort = 0] = ports;
    const env = { SNAPKEEP_DATABASE_URL: postgres.url, SNAPKEEP_DATA: makeTempFolder("snapkeep-shared-") };
    const first = start(firstPort, env);
    await first.says("ok");
    const second = start(secondPort, { ...env, SNAPKEEP_METRICS_PORT: String(metricsPort) });
    const metrics = async () => (await fetch(`http://127.0.0.1:${metricsPort}/metrics`)).text();
    await second.says("standing by");
    expect(await metrics()).toMatch(/^(?:#.*\n)*snapkeep_active 0\n$/);
    expect(await second.ask("/setup")).toMatch(/^200 .*Create an administrator/s);

    await first.end("SIGKILL");
    expect(await second.ask("/setup")).toMatch(/^200 .*Create an administrator/s);
    await second.says("ok");
    expect(await metrics()).toContain("snapkeep_active 1");
    expect(await second.ask("/readyz?pages")).toBe("200 ok\n");

    const third = start(firstPort, env);
    await third.says("standing by");
    expect(await third.end("SIGTERM")).toBe(0);
    expect(await second.end("SIGTERM")).toBe(0);
    release();
    await postgres.stop();
  });
});
