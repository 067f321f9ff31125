import { expect, it, onTestFinished } from "vitest";
import { createConsulClient, followConnectionFromEnv } from "#core/engine/consul/index.ts";
import { readEnv } from "#core/kernel/env.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { readQuorum } from "./read-quorum.ts";

/** A server whose raft configuration has only itself. */
async function startServer() {
  const consul = await startConsulServer({ dev: true });
  onTestFinished(() => consul.stop());
  const env = readEnv({ CONSUL_HTTP_ADDR: consul.server.httpAddress });
  return {
    target: consul.target(),
    connection: followConnectionFromEnv(env)?.read() ?? expect.unreachable(),
  };
}

it("the raft configuration is that of the server with the longest log", async () => {
  const [behind, ahead] = await Promise.all([startServer(), startServer()]);
  for (let count = 0; count < 40; count += 1) await writeKey(ahead.target, "count", String(count));
  const addresses = [...behind.connection.addresses, ...ahead.connection.addresses];
  const client = createConsulClient({ ...behind.connection, addresses }, createTargetPolicy(true));
  onTestFinished(() => client.close());
  expect((await readQuorum(client, "dc1", 0)).peers).toMatchObject([
    { httpAddress: ahead.target.httpAddress },
  ]);
});
