import { spawn } from "node:child_process";
import { existsSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { builtProgram } from "#testing/built-program.ts";
import { keepLog, noteSecret } from "#testing/evidence.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { makeTempFolder, registerChild, removeTempFolder } from "#testing/leftovers.ts";
import { nodeFlags } from "#testing/node-flags.ts";
import { waitFor } from "#testing/wait-for.ts";

const main = builtProgram("main");

/** The built server with these settings. `said` contains all of its output. */
function start(env: Record<string, string>) {
  const child = spawn(process.execPath, [...nodeFlags, main], {
    stdio: ["ignore", "pipe", "pipe"],
    env: { PATH: process.env.PATH ?? "", NODE_ENV: "production", ...env },
  });
  registerChild(child);
  let said = "";
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (text: string) => {
      said += text;
      keepLog(text);
    });
  const ended = new Promise<number | null>((resolve) => child.once("exit", resolve));
  return { said: () => said, ended, stop: () => child.kill("SIGTERM") };
}

describe("a start that can't succeed ends with one sentence that names the setting", () => {
  it.each([
    [{ SNAPKEEP_PORT: "abc" }, "SNAPKEEP_PORT: must be a whole number (0 to 65535)"],
    [{ SNAPKEEP_BASE_URL: "snapkeep.example.com" }, "SNAPKEEP_BASE_URL: must be a URL like https://"],
    [{ SNAPKEEP_DATA: "/dev/null/snapkeep" }, "set SNAPKEEP_DATA to another folder"],
    [{ SNAPKEEP_HOST: "192.0.2.1" }, "192.0.2.1 isn't an IP address of this host. Set SNAPKEEP_HOST"],
  ] as const)("%j", async (env, words) => {
    const dataFolder = makeTempFolder("snapkeep-start-");
    const server = start({ SNAPKEEP_DATA: dataFolder, SNAPKEEP_PORT: "0", ...env });
    expect(await server.ended).toBe(1);
    expect(server.said()).toContain(words);
    expect(server.said()).not.toMatch(/^\s+at /m);
    removeTempFolder(dataFolder);
  });
});

it("reports an unknown setting, and keeps noise and the setup token out of a stored log", async () => {
  const dataFolder = makeTempFolder("snapkeep-start-");
  const { ports, release } = await reservePorts(1);
  const env = { SNAPKEEP_DATA: dataFolder, SNAPKEEP_PORT: String(ports[0]), SNAPKEEP_HOST: "::1" };
  const server = start({ ...env, SNAPKEEP_IMAGE: "80", SNAPKEEP_SETUP_TOKEN: "file" });
  await waitFor("its line about the start", async () => server.said().includes('"msg":"started"') || null);
  const file = path.join(dataFolder, "setup-token");
  const token = noteSecret(readFileSync(file, "utf8").trim());
  expect(statSync(file).mode & 0o777).toBe(0o600);
  const lines = server.said();
  expect(lines).toMatch(/"name":"SNAPKEEP_IMAGE".*check the spelling/);
  expect(lines).toContain(`http://[::1]:${ports[0]}`);
  expect(lines).toContain(file);
  expect(lines).not.toContain(token);
  expect(lines).not.toContain("next.config");
  expect(lines.match(/.*migrat.*/g)).toEqual([
    expect.stringMatching(/"migration":\{"count":\d+,"copy":null\}/),
  ]);
  const asked = { headers: { accept: "application/json" } };
  const answer = await fetch(`http://[::1]:${ports[0]}/readyz`, asked);
  expect(await answer.json()).toEqual({ status: "ok", version: expect.stringMatching(/^\d/), faults: [] });
  server.stop();
  expect(await server.ended).toBe(0);
  release();
  expect(existsSync(file)).toBe(true);
  removeTempFolder(dataFolder);
});
