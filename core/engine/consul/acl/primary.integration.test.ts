import { afterEach, expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { type Federation, type FederationOptions, startConsulFederation } from "#testing/consul-wan.ts";
import { waitFor } from "#testing/wait-for.ts";
import { type ConsulClient, createConsulClient } from "../client.ts";
import { readConnectionFromEnv } from "../connection/environment.ts";
import { readPrimaryIfSecondary } from "./primary.ts";

let consul: Federation | undefined;
let client: ConsulClient;
afterEach(async () => {
  await client?.close();
  await consul?.stop();
});

/** dc1 and dc2, and a client of dc2 without a token. */
async function open(options: FederationOptions): Promise<Federation> {
  consul = await startConsulFederation({ dev: true, ...options });
  const connection = readConnectionFromEnv(
    readEnv({ CONSUL_HTTP_ADDR: consul.secondary.target().httpAddress }),
  );
  if (connection === null) throw new Error("An address was given.");
  client = createConsulClient(connection, createTargetPolicy(true));
  return consul;
}

it("is known without a token, and so is whether its ACLs still arrive", async () => {
  const { primary } = await open({ acl: true });
  const isReplicating = (wanted: boolean) =>
    waitFor(`the replication to ${wanted ? "work" : "fail"}`, async () => {
      const found = await readPrimaryIfSecondary(client, "dc2");
      return found?.isReplicating === wanted ? found : null;
    });
  expect(await isReplicating(true)).toEqual({ datacenter: "dc1", acls: "tokens", isReplicating: true });
  expect(await readPrimaryIfSecondary(client, "dc1")).toBeNull();
  await primary.stop();
  await isReplicating(false);
});

it("is known without ACLs, too, since config entries come from it", async () => {
  await open({});
  expect(await readPrimaryIfSecondary(client, "dc2")).toEqual({
    datacenter: "dc1",
    acls: "none",
    isReplicating: true,
  });
  // An agent knows only its own datacenter.
  expect(await readPrimaryIfSecondary(client, "dc1")).toBeNull();
});
