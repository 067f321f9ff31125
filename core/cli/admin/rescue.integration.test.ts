import { execFile } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import type { ConsulAgent } from "#testing/consul/consul-agent.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type SingleServer, startConsulCluster, startConsulServer } from "#testing/consul-cluster.ts";
import { askConsul, callConsul, fetchArchive, readKey, writeKey } from "#testing/consul-http.ts";
import { openCommandFixture } from "#testing/fixtures/command-fixture.ts";
import { readCommands } from "#testing/manual.ts";
import { waitFor } from "#testing/wait-for.ts";

const [, startOnCopy = "", pack = ""] = readCommands("dead-server.md").map(({ code }) => code);

let rebuilt: SingleServer;
beforeAll(async () => {
  rebuilt = await startConsulServer({ dev: true });
});
afterAll(() => rebuilt?.stop());

/** Runs commands of the manual on the data folder of a server, and restores the archive that they write. */
async function rescue({ dataFolder, ports }: ConsulAgent, commands: string): Promise<void> {
  const [{ folder, close }, consul] = await Promise.all([openCommandFixture(), findConsul({ fetch: true })]);
  onTestFinished(close);
  // Containers can't create a network namespace, so both agents get the ports of the dead server.
  const grpc = isAtLeast(consul.version, 1, 14) ? "grpc_tls = -1" : "";
  const ownPorts = `ports { server = ${ports.server} serf_wan = -1 ${grpc} }`;
  const wrapper = `#!/bin/sh
    case "$*" in *" -server "*) gossip=${ports.serfLan};; *) gossip=${ports.serfWan};; esac
    exec "${consul.path}" "$@" -serf-lan-port $gossip -hcl "${ownPorts}"`;
  writeFileSync(path.join(folder, "consul"), wrapper, { mode: 0o700 });
  const script = `set -eu\nsnapkeep() { "${process.execPath}" snapkeep.mjs "$@"; }\n${commands}`;
  const env = {
    NODE_ENV: "test",
    PATH: `${folder}:${process.env.PATH}`,
    CONSUL_DATA: dataFolder,
    DATACENTER: "dc1",
    NO_NETWORK: "",
    NO_PEERING: isAtLeast(consul.version, 1, 13) ? "peering { enabled = false }" : "",
  } as const;
  const { stdout } = await promisify(execFile)("sh", ["-c", script], { cwd: folder, env });
  expect(stdout).toContain("rescued.snap: verified");
  const archive = readFileSync(path.join(folder, "rescued.snap"));
  expect((await askConsul(rebuilt.target(), "PUT", "/v1/snapshot", archive)).status).toBe(200);
}

const restored = (key: string) => waitFor("the key", () => readKey(rebuilt.target(), key));

it("the manual's commands rescue the data from one of three servers that have never written a snapshot", async () => {
  const dead = await startConsulCluster();
  onTestFinished(dead.stop);
  await writeKey(dead.target(), "logged", "rescued");
  await callConsul(dead.target(), "PUT", "/v1/config", { Kind: "service-defaults", Name: "web" });
  const leader = await dead.leader();
  await Promise.all(dead.servers.map((server) => server.kill()));
  await rescue(leader, `${startOnCopy}\n${pack}`);
  expect(await restored("logged")).toBe("rescued");
  expect(await callConsul(rebuilt.target(), "GET", "/v1/config/service-defaults")).toHaveLength(1);
  expect(readdirSync(path.join(leader.dataFolder, "raft", "snapshots"))).toEqual([]);
});

it("since Consul 1.22, a start with peers.json drops the config entries in the log if no agent responds", async () => {
  const dead = await startConsulServer();
  onTestFinished(dead.stop);
  await callConsul(dead.target(), "PUT", "/v1/config", { Kind: "service-defaults", Name: "web" });
  await writeKey(dead.target(), "after-the-entry", "rescued");
  await dead.server.kill();
  // As in an ordinary start, Consul asks the server's own API, which isn't up while it reads the log.
  const alone = startOnCopy.replace('ADDR="$socket"', `ADDR=${dead.server.httpAddress}`);
  expect(alone).not.toBe(startOnCopy);
  await rescue(dead.server, `${alone}\n${pack}`);
  expect(await restored("after-the-entry")).toBe("rescued");
  const entries = await callConsul(rebuilt.target(), "GET", "/v1/config/service-defaults");
  expect(entries).toHaveLength(isAtLeast(dead.server.version, 1, 22) ? 0 : 1);
});

it("without starting Consul, they pack the latest snapshot of a dead server", async () => {
  const dead = await startConsulServer();
  onTestFinished(dead.stop);
  for (const value of ["older", "rescued"]) {
    await writeKey(dead.target(), "kept", value);
    // Makes raft write a snapshot into its folder, as it does automatically after many writes.
    await fetchArchive(dead.target());
  }
  await dead.server.kill();
  await rescue(dead.server, pack);
  expect(await restored("kept")).toBe("rescued");
});
