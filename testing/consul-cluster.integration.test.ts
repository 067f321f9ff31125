import { existsSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { makeKeys } from "./consul/consul-seed.ts";
import { seedWorld } from "./consul/consul-seed-world.ts";
import { startConsulServer } from "./consul-cluster.ts";
import { askConsul, fetchArchive, readKey, writeKey } from "./consul-http.ts";

describe("one server", () => {
  it("keeps its state over a SIGKILL and a restart", async () => {
    const consul = await startConsulServer();
    await writeKey(consul.target(), "kept", "over a crash");
    await consul.server.kill();
    expect(consul.server.isRunning()).toBe(false);
    await consul.server.restart();
    await consul.waitUntilReady();
    expect(await readKey(consul.target(), "kept")).toBe("over a crash");
    const { dataFolder } = consul.server;
    await consul.stop();
    expect(existsSync(dataFolder)).toBe(false);
  });

  it("can be filled with one record of every type", async () => {
    const consul = await startConsulServer({ dev: true, acl: true });
    const world = await seedWorld({ client: consul.target(), acl: true });
    expect(await readKey(consul.target(), world.keys[1]?.key ?? "")).toBe(world.keys[1]?.value.toString());
    expect(makeKeys({ count: 5 })).toEqual(world.keys.slice(0, 5));
    const archive = await fetchArchive(consul.target());
    expect(archive.length).toBeGreaterThan(5_000);
    const [, , backup] = world.tokens;
    const asBackup = { httpAddress: consul.server.httpAddress, token: backup?.secretId };
    expect((await fetchArchive(asBackup)).length).toBeGreaterThan(5_000);
    const anonymous = await askConsul({ httpAddress: consul.server.httpAddress }, "GET", "/v1/snapshot");
    expect(anonymous).toMatchObject({ status: 403, text: expect.stringMatching(/^Permission denied/) });
    await consul.stop();
  });
});
