import { type ConsulTarget, callConsul } from "../consul-http.ts";

type Texts = Record<string, string>;

interface Self {
  Config: { NodeName: string };
  DebugConfig: { TaggedAddresses: Texts; AllowWriteHTTPFrom: unknown[] };
  Meta: Texts;
}

interface Listed {
  Node: { ID: string; Node: string; Address: string };
}

/**
 * A new agent adds its addresses and metadata to its node at a random time, which can fall between the two snapshots of
 * a test. This writes the same values now. Waiting could take a minute, if the agent's first attempt has failed.
 */
export async function completeOwnNode(agent: ConsulTarget): Promise<void> {
  const { Config, DebugConfig, Meta } = await callConsul<Self>(agent, "GET", "/v1/agent/self");
  // A test only sets allow_write_http_from to have its writes refused.
  if (DebugConfig.AllowWriteHTTPFrom.length > 0) return;
  const listed = await callConsul<Listed>(agent, "GET", `/v1/catalog/node/${Config.NodeName}`);
  const { ID, Node, Address } = listed.Node;
  const node = { ID, Node, Address, TaggedAddresses: DebugConfig.TaggedAddresses, NodeMeta: Meta };
  await callConsul(agent, "PUT", "/v1/catalog/register", node);
}
