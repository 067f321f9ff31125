import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { createToken } from "#testing/consul/consul-token.ts";
import { type SingleServer, startConsulClient, startConsulServer } from "#testing/consul-cluster.ts";
import { askConsul } from "#testing/consul-http.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";

const service = "consul-snapshot";
const ends: (() => unknown)[] = [];
let consul: SingleServer;
/** The agents behind the load balancer: a server and a client. */
let agents: string[];
/** Selects the server for the next request. */
let choose: () => number;
let snapkeep: TestRuntime;

beforeAll(async () => {
  consul = await startConsulServer({ acl: true });
  ends.push(() => consul.stop());
  const client = await startConsulClient(consul);
  ends.push(() => client.stop());
  agents = [consul.server.httpAddress, client.httpAddress];
  const balancer = createServer((req, res) => {
    const { method, url, headers } = req;
    const passed = request(`${agents[choose()]}${url}`, { method, headers }, (answer) => {
      res.writeHead(answer.statusCode ?? 502, answer.headers);
      answer.pipe(res);
    });
    passed.on("error", () => res.destroy());
    req.pipe(passed);
  });
  await new Promise<void>((resolve) => balancer.listen(0, "127.0.0.1", resolve));
  ends.push(() => balancer.close());
  choose = () => 0;
  snapkeep = await startRuntime({
    consulAddress: `http://127.0.0.1:${(balancer.address() as AddressInfo).port}`,
    token: consul.managementToken,
  });
  ends.push(() => snapkeep.remove());
  await snapkeep.take();
});
beforeEach(async () => {
  choose = () => 0;
  const { channels } = await snapkeep.execute("alerts.channels", {});
  for (const { id } of channels) await snapkeep.execute("alerts.removeChannel", { id });
});
afterAll(async () => {
  for (const end of ends.toReversed()) await end();
});

const addChannel = (config: object = {}) =>
  snapkeep.execute("alerts.saveChannel", { name: "checks", config: { kind: "consul", service, ...config } });
const lastOf = async () => (await snapkeep.execute("alerts.channels", {})).channels[0]?.last;
const isKeptBy = async (agent: string | undefined) => {
  const target = { ...consul.target(), httpAddress: agent ?? "" };
  return (await askConsul(target, "GET", `/v1/agent/service/${service}`)).status === 200;
};

it("a service that is registered at several agents is reported, because the older registrations turn critical", async () => {
  await addChannel();
  await snapkeep.runtime.watch();
  expect(await lastOf()).toMatchObject({ state: "sent", text: null });
  choose = () => 1;
  await snapkeep.runtime.watch();
  const warning = /^Different Consul agents respond.*Enter the address of one agent in the channel\.$/;
  expect(await lastOf()).toMatchObject({ state: "sent", text: expect.stringMatching(warning) });

  let count = 0;
  choose = () => ++count % 2;
  await snapkeep.runtime.watch();
  expect((await lastOf())?.text).toMatch(warning);
});

it("a channel can name one agent, with a token that only covers the service", async () => {
  for (const httpAddress of agents)
    await askConsul({ ...consul.target(), httpAddress }, "PUT", `/v1/agent/service/deregister/${service}`);
  const token = await createToken(consul.target(), "checks", `service "${service}" { policy = "write" }`);
  let count = 0;
  choose = () => ++count % 2;
  await addChannel({ address: agents[1], token });
  for (let round = 0; round < 3; round += 1) await snapkeep.runtime.watch();
  expect(await lastOf()).toMatchObject({ state: "sent", text: null });
  expect(await isKeptBy(agents[1])).toBe(true);
  expect(await isKeptBy(agents[0])).toBe(false);
  const { channels } = await snapkeep.execute("alerts.channels", {});
  expect(channels[0]).toMatchObject({ settings: { service, address: agents[1] }, secrets: ["token"] });
  expect(JSON.stringify(channels)).not.toContain(token);
});
