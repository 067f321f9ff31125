import { z } from "zod";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import type { ConsulClient } from "../client.ts";
import { tokenHelp } from "../errors/consul-refusals.ts";
import { toConsulResponseError } from "../errors/errors.ts";
import { parseJsonBody } from "../responses/response-bodies.ts";
import { isRateLimited, waitOutRateLimit } from "../retries/rate-limit.ts";

export type AclPermission = {
  Resource: "acl" | "intention" | "key" | "node" | "operator" | "query" | "service" | "session";
  Access: "read" | "write";
  Segment?: string;
};

type Where = { datacenter: string; token: string | undefined };

/** Consul refuses a request about more permissions. */
const permissionsPerRequestMax = 64;
const answersSchema = z.array(z.object({ Allow: z.boolean() }));

/**
 * Whether a token has each of these permissions in that datacenter. Another datacenter can resolve the same token
 * differently, and doesn't know local tokens.
 * @returns null if this Consul can't tell, for example without ACLs.
 */
export async function readAclPermissions(
  client: ConsulClient,
  where: Where,
  permissions: readonly AclPermission[],
): Promise<boolean[] | null> {
  const allowed = await readAclPermissionsOrError(client, where, permissions);
  return isAppError(allowed) ? null : allowed;
}

/** Like `readAclPermissions`, but returns an error instead of null if Consul doesn't report the permissions. */
export async function readAclPermissionsOrError(
  client: ConsulClient,
  where: Where,
  permissions: readonly AclPermission[],
): Promise<boolean[] | AppError> {
  const allowed: boolean[] = [];
  for (let from = 0; from < permissions.length; from += permissionsPerRequestMax) {
    const batch = permissions.slice(from, from + permissionsPerRequestMax);
    const { status, text } = await requestAuthorization(client, where, batch);
    const answers = status === 200 ? answersSchema.safeParse(parseJsonBody(text)) : null;
    if (answers?.success !== true || answers.data.length !== batch.length)
      return toConsulResponseError({ status, text });
    allowed.push(...answers.data.map(({ Allow }) => Allow));
  }
  return allowed;
}

/** @throws AppError `consul_denied` if the client's token can't, and another one if Consul doesn't say. */
export async function assertMayTakeSnapshots(client: ConsulClient, datacenter: string): Promise<void> {
  const response = await requestAuthorization(client, { datacenter, token: undefined }, [
    { Resource: "acl", Access: "write" },
  ]);
  const [answer] = answersSchema.safeParse(parseJsonBody(response.text)).data ?? [];
  if (answer === undefined) throw toConsulResponseError(response);
  if (!answer.Allow) throw new AppError("consul_denied", `Permission denied. ${tokenHelp}`);
}

function requestAuthorization(
  client: ConsulClient,
  where: Where,
  permissions: readonly AclPermission[],
): Promise<{ status: number; text: string }> {
  const path = `/v1/internal/acl/authorize?dc=${encodeURIComponent(where.datacenter)}`;
  const ask = () =>
    client.change(path, { method: "POST", body: JSON.stringify(permissions), token: where.token });
  return waitOutRateLimit(ask, { isRefused: isRateLimited });
}
