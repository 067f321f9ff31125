import { expect, it, onTestFinished } from "vitest";
import { connectTo, prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { createAuthMethodWriteRoute } from "./auth-route.ts";

const consul = prepareConsul();
const json = (body: unknown) =>
  ({ kind: "answer-at-once", status: 200, text: JSON.stringify(body) }) as const;
const denied = { kind: "answer-at-once", status: 403, text: "Permission denied" } as const;

/** @param agents the datacenter and version that each address reports. `hidden` and `alone` report neither. */
async function openRoute(agents: readonly string[]) {
  const proxies = await Promise.all(
    agents.map(async (agent) => {
      const { proxy } = await consul.behindProxy();
      const [Datacenter, Version] = agent.split(" ");
      if (agent !== "alone") await proxy.use(json(["dc1", "dc2"]), { path: "/v1/catalog/datacenters" });
      const self = Version === undefined ? denied : json({ Config: { Datacenter, Version, Server: true } });
      await proxy.use(self, { path: "/v1/agent/self" });
      return proxy;
    }),
  );
  const [first = "", ...others] = proxies.map(({ address }) => address);
  const client = connectTo(first, ...others);
  onTestFinished(() => client.close());
  const route = createAuthMethodWriteRoute(client, consul.connection());
  /** @returns the positions of the agents that got the request. */
  async function send(): Promise<number[]> {
    await route.send("/v1/acl/auth-method/login", { method: "DELETE" });
    return proxies.flatMap(({ requests }, at) =>
      requests.some(({ method }) => method === "DELETE") ? at : [],
    );
  }
  return { route, proxies, send };
}

it.each<[string[], string, number[]]>([
  [["dc1 1.8.7"], "safe", [0]],
  [["alone"], "safe", [0]],
  [["dc2 1.8.7", "dc1 1.8.7"], "safe", [1]],
  [["hidden", "dc1 1.8.7"], "safe", [1]],
  [["dc2 1.8.19"], "wrong", []],
  [["dc2 1.9.15"], "wrong", []],
  [["dc2 1.9.16"], "safe", [0]],
  [["dc2 1.10.8"], "wrong", []],
  [["dc2 1.10.9"], "safe", [0]],
  [["dc2 1.11.3+ent"], "wrong", []],
  [["dc2 1.11.4"], "safe", [0]],
  [["dc2 2.0.0"], "safe", [0]],
  [["dc2 custom"], "unknown", [0]],
  [["hidden", "dc2 1.8.7"], "unknown", [0]],
  [["dc2 1.8.7", "hidden"], "wrong", []],
])("with the agents %j, the route to dc1 is %s, and a write goes to %j", async (agents, state, receivers) => {
  const { route, send } = await openRoute(agents);
  expect(await route.findAuthWriteAgent()).toMatchObject({ state });
  expect(await send()).toEqual(receivers);
});

it("passes over an old agent of another datacenter when the chosen agent stops", async () => {
  const { route, proxies, send } = await openRoute(["dc1 1.8.7", "dc2 1.8.7", "dc1 1.8.7"]);
  await route.findAuthWriteAgent();
  await proxies[0]?.stop();
  // The client notices the closed connections meanwhile.
  await consul.call("GET", "/v1/status/leader");
  expect(await send()).toEqual([2]);
});
