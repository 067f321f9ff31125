import { spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { beforeAll, describe, expect, it } from "vitest";
import { builtProgram } from "#testing/built-program.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { keepLog } from "#testing/evidence.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { makeTempFolder, registerChild, removeTempFolder } from "#testing/leftovers.ts";
import { pathOfProgram } from "#testing/programs/find-program.ts";
import { waitFor } from "#testing/wait-for.ts";

const inRepo = (name: string) => fileURLToPath(new URL(`../${name}`, import.meta.url));
let consul: string;
let systemdAnalyze: string;

/** Starts a built program with the system call filter of the unit in deploy/systemd. */
function startAsService(args: readonly string[], env: Record<string, string>) {
  const filter = [inRepo("testing/faults/system-call-filter.py"), inRepo("deploy/systemd/snapkeep.service")];
  const { PATH = "" } = process.env;
  const child = spawn("python3", [...filter, process.execPath, ...args], {
    stdio: ["ignore", "pipe", "pipe"],
    env: { PATH, SYSTEMD_ANALYZE: systemdAnalyze, NODE_ENV: "production", CONSUL_BIN: consul, ...env },
  });
  registerChild(child);
  let said = "";
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (text: string) => {
      said += text;
      keepLog(text);
    });
  const ended = new Promise((resolve) => child.once("exit", (code, signal) => resolve(signal ?? code)));
  return { child, ended, said: () => said };
}

describe("under the system call filter of the systemd unit", { tags: "linux" }, () => {
  beforeAll(async () => {
    consul = (await findConsul({ fetch: true })).path;
    systemdAnalyze = await pathOfProgram("systemd");
  });

  it("the server starts, answers and stops", async () => {
    const folder = makeTempFolder("snapkeep-unit-");
    const { ports, release } = await reservePorts(1);
    const server = startAsService([builtProgram("main")], {
      SNAPKEEP_DATA: folder,
      SNAPKEEP_PORT: String(ports[0]),
    });
    const isUp = async () => (server.said().includes("is ready at") ? "up" : null);
    expect(await Promise.race([server.ended, waitFor("the server", isUp)])).toBe("up");
    expect((await fetch(`http://127.0.0.1:${ports[0]}/healthz`)).status).toBe(200);
    server.child.kill("SIGTERM");
    expect(await server.ended).toBe(0);
    release();
    removeTempFolder(folder);
  });

  it("a drill starts its Consul and proves a restore", async () => {
    const folder = makeTempFolder("snapkeep-unit-");
    const archive = inRepo("testing/consul-snapshots/1.8.7/full.snap");
    const drill = startAsService([builtProgram("snapkeep"), "drill", archive], { TMPDIR: folder });
    expect({ end: await drill.ended, said: drill.said() }).toMatchObject({
      end: 0,
      said: expect.stringContaining("proven"),
    });
    removeTempFolder(folder);
  });
});
