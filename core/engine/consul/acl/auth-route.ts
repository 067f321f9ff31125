// Before 1.9.16, 1.10.9 and 1.11.4, an agent ignores `?dc=` when it writes or deletes an auth method or a binding rule,
// and changes its own datacenter. Reads go to the right one.

import { type ConsulVersion, isOlder, parseConsulVersion } from "#core/kernel/consul/consul-version.ts";
import { isNeverConnected } from "#core/kernel/network/network-faults.ts";
import type { ConsulClient } from "../client.ts";
import type { ConsulChangeRequest } from "../client-types.ts";
import { type DatacenterAndToken, fetchRespondingAgents, type RespondingAgent } from "../cluster/agents.ts";

/** Whether such a write reaches the datacenter. `reason` follows "because". */
type Destination =
  | { state: "safe"; address: string }
  | { state: "unknown"; address: string | undefined }
  | { state: "wrong"; reason: string };
export type AuthRoute = ReturnType<typeof createAuthMethodWriteRoute>;

const fixedIn: readonly ConsulVersion[] = [
  [1, 9, 16],
  [1, 10, 9],
];

/** null: the version is unknown. */
function isDcParameterIgnored(agent: RespondingAgent): boolean | null {
  const version = parseConsulVersion(agent.version);
  if (version === null) return null;
  const fixed = fixedIn.find(([major, minor]) => major === version[0] && minor === version[1]);
  return isOlder(version, fixed ?? [1, 11, 4]);
}

/** Takes the first agent that is in the datacenter or forwards to it. Without one, it judges the usual agent. */
async function findAgentForAuthWrites(client: ConsulClient, where: DatacenterAndToken): Promise<Destination> {
  let firstAgent: RespondingAgent | undefined;
  for await (const agent of fetchRespondingAgents(client, where)) {
    if (agent.datacenter === where.datacenter || isDcParameterIgnored(agent) === false)
      return { state: "safe", address: agent.address };
    firstAgent ??= agent;
  }
  if (firstAgent === undefined || isDcParameterIgnored(firstAgent) === null)
    return { state: "unknown", address: firstAgent?.address };
  return {
    state: "wrong",
    reason: `Consul ${firstAgent.version} at ${firstAgent.address} would change ${firstAgent.datacenter} instead. Add the address of a running agent in ${where.datacenter} to the cluster`,
  };
}

/** Sends the writes of auth methods and binding rules for one datacenter. */
export function createAuthMethodWriteRoute(client: ConsulClient, where: DatacenterAndToken) {
  let cachedDestination: Promise<Destination> | null = null;
  const findAuthWriteAgent = (): Promise<Destination> =>
    (cachedDestination ??= findAgentForAuthWrites(client, where));

  async function sendOnce(
    path: string,
    request: ConsulChangeRequest,
  ): Promise<{ status: number; text: string }> {
    const to = await findAuthWriteAgent();
    if (to.state === "wrong") return { status: 409, text: `Not sent, because ${to.reason}.` };
    const url = `${path}?dc=${encodeURIComponent(where.datacenter)}`;
    return client.change(url, { ...request, address: to.address, token: where.token });
  }

  return {
    findAuthWriteAgent,
    /** If the agent is gone, another one is chosen. The client's next address could be in any datacenter. */
    send: (path: string, request: Pick<ConsulChangeRequest, "method" | "body" | "signal">) =>
      sendOnce(path, request).catch((error: unknown) => {
        if (!isNeverConnected(error)) throw error;
        cachedDestination = null;
        return sendOnce(path, request);
      }),
  };
}

export const createUnknownAgentWarning = (datacenter: string) => ({
  title: "Auth methods may be changed in another datacenter",
  detail: `Snapkeep can't tell whether its agent is in ${datacenter}, or can forward there. Before Consul 1.9.16, 1.10.9 and 1.11.4, an agent writes auth methods and binding rules into its own datacenter.`,
  todo: `Give the cluster a token with agent:read, and the address of an agent in ${datacenter}.`,
});

/** For a write with an unknown destination that a later read doesn't show. */
export const describeWriteNotArrived = (datacenter: string): string =>
  `Consul accepted the change, but ${datacenter} doesn't have it. Check the auth methods and binding rules in the datacenter of Snapkeep's agent, which may have been changed instead.`;
