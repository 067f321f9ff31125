import { readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { type Gateway, startGateway } from "#testing/servers/gateway.ts";

const httpAuth = "ops:a-password-of-a-gateway";
let consul: SingleServer;
let gateway: Gateway;
let snapkeep: TestRuntime;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  gateway = await startGateway({ target: consul.server.httpAddress, prefix: "/consul", auth: httpAuth });
  snapkeep = await startRuntime({ consulAddress: "" });
});
afterAll(async () => {
  await snapkeep?.remove();
  await gateway?.stop();
  await consul?.stop();
});

it("a cluster behind a gateway with a path and a password can be saved, tested and backed up, and the password isn't shown", async () => {
  const base = { name: "behind", addresses: [`"${gateway.address.replace("http", "HTTP")}/consul/"`] };
  const created = await snapkeep.execute("clusters.create", { ...base, httpAuth });
  expect(created).toMatchObject({ hasHttpAuth: true, addresses: [`${gateway.address}/consul/`] });
  const { id } = created;
  // If the form leaves it out, the stored one is used.
  expect((await snapkeep.execute("clusters.test", { ...base, id })).ok).toBe(true);
  expect((await snapkeep.execute("clusters.test", { ...base, id, httpAuth: "ops:wrong" })).ok).toBe(false);
  expect(await snapkeep.take({ clusterId: id })).toMatchObject({ state: "verified" });

  const elsewhere = { id, name: "behind", addresses: ["http://127.0.0.1:1"] };
  await expect(snapkeep.execute("clusters.update", elsewhere)).rejects.toMatchObject({ field: "httpAuth" });
  const without = await snapkeep.execute("clusters.update", { ...base, id, httpAuth: "" });
  expect(without.hasHttpAuth).toBe(false);
  expect((await snapkeep.execute("clusters.test", { ...base, id })).ok).toBe(false);
});

it("a password that was typed into an address is repeated nowhere", async () => {
  const typed = { name: "typed", addresses: ["http://ops:a-password-in-an-address@127.0.0.1:1"] };
  for (const name of ["clusters.create", "clusters.test"] as const)
    await expect(snapkeep.execute(name, typed)).rejects.toMatchObject({
      code: "invalid_input",
      field: "addresses",
      userMessage: expect.not.stringContaining("a-password"),
    });
  const kept = ["snapkeep.db", "snapkeep.db-wal"].map((file) =>
    readFileSync(path.join(snapkeep.dataFolder, file)).toString("latin1"),
  );
  expect([...snapkeep.logLines, ...kept].join("\n")).not.toMatch(/a-password-(?:in-an|of-a)/);
});
