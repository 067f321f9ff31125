// What the endpoints of auth methods and binding rules have in common: an old agent writes them into its own datacenter.

import {
  type AuthRoute,
  createAuthMethodWriteRoute,
  describeWriteNotArrived,
} from "#core/engine/consul/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import {
  type ConsulResponse,
  hasVersion,
  type KindEndpoint,
  type LiveRecord,
  type PlainFields,
} from "./kind.ts";

const routes = new WeakMap<PlanConnection, AuthRoute>();

export function getOrCreateAuthRoute(reading: PlanConnection): AuthRoute {
  return routes.getOrInsertComputed(reading, () => createAuthMethodWriteRoute(reading.client, reading));
}

export const sendViaAuthRoute = (
  reading: PlanConnection,
  method: "PUT" | "DELETE",
  path: string,
  body?: PlainFields,
): Promise<ConsulResponse> =>
  getOrCreateAuthRoute(reading).send(path, {
    method,
    signal: reading.signal,
    ...(body && { body: JSON.stringify(body) }),
  });

/** Keeps records out of a plan if they would go to another datacenter. If that is unknown, a 200 isn't enough. */
export function withRouteChecks(endpoint: KindEndpoint): KindEndpoint {
  async function confirmWriteArrived(
    reading: PlanConnection,
    response: ConsulResponse,
    body: PlainFields,
    before: LiveRecord | null,
  ): Promise<ConsulResponse> {
    if (
      response.status !== 200 ||
      (await getOrCreateAuthRoute(reading).findAuthWriteAgent()).state === "safe"
    )
      return response;
    const isUnchanged = await endpoint
      .find(reading, body, before?.ref ?? "")
      .then((liveRecord) => hasVersion(liveRecord, before?.index ?? 0), nullIfExpected);
    // As with a lost response, the result is unknown. A refusal would say that nothing was written.
    return isUnchanged ? { status: 0, text: describeWriteNotArrived(reading.datacenter) } : response;
  }
  return {
    ...endpoint,
    async findWriteObstacle(reading) {
      const destination = await getOrCreateAuthRoute(reading).findAuthWriteAgent();
      return destination.state === "wrong" ? destination.reason : null;
    },
    put: async (reading, body, live) =>
      confirmWriteArrived(reading, await endpoint.put(reading, body, live), body, live),
    remove: async (reading, live) =>
      confirmWriteArrived(reading, await endpoint.remove(reading, live), live.body, live),
  };
}
