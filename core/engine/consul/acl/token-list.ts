import { z } from "zod";
import type { ConsulClient } from "../client.ts";
import type { DatacenterAndToken } from "../cluster/agents.ts";
import { readConsulList } from "../cluster/lists.ts";

const listedToken = z.object({ AccessorID: z.string() });

/** The AccessorIDs of `/v1/acl/tokens`, which needs acl:read. */
export async function readLiveTokenIds(
  client: ConsulClient,
  { datacenter, token }: DatacenterAndToken,
): Promise<string[]> {
  const path = `/v1/acl/tokens?dc=${encodeURIComponent(datacenter)}`;
  return (await readConsulList(client, path, listedToken, token)).map(({ AccessorID }) => AccessorID);
}
