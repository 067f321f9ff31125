import { z } from "zod";
import type { ConsulClient } from "../client.ts";
import type { DatacenterAndToken } from "../cluster/agents.ts";
import { parseConsulResponse } from "../cluster/facts.ts";
import { readConsulList } from "../cluster/lists.ts";
import { hasConsulErrorText } from "../errors/consul-texts.ts";
import { toConsulResponseError } from "../errors/errors.ts";
import { redactConsulResponse } from "../responses/redact-response.ts";
import type { AuthRoute } from "./auth-route.ts";

export const authMethodName = z.object({ name: z.string(), type: z.string() });
type AuthMethodName = z.output<typeof authMethodName>;
/** An auth method in the format of Consul's API. Its Config can contain secrets. */
export const authMethod = z.looseObject({ Name: z.string(), Type: z.string() });
export type AuthMethod = z.output<typeof authMethod>;

const formatDcQuery = ({ datacenter }: DatacenterAndToken) => `dc=${encodeURIComponent(datacenter)}`;

/** `/v1/acl/auth-methods`; none where ACLs are off. */
export async function listAuthMethods(
  client: ConsulClient,
  where: DatacenterAndToken,
): Promise<AuthMethodName[]> {
  try {
    const path = `/v1/acl/auth-methods?${formatDcQuery(where)}`;
    return (await readConsulList(client, path, authMethod, where.token)).map(({ Name, Type }) => ({
      name: Name,
      type: Type,
    }));
  } catch (error) {
    if (hasConsulErrorText("aclsDisabled", error)) return [];
    throw error;
  }
}

/** Reads an auth method with its Config, which the list leaves out. */
export async function readAuthMethod(
  client: ConsulClient,
  where: DatacenterAndToken,
  name: string,
): Promise<AuthMethod> {
  const path = `/v1/acl/auth-method/${encodeURIComponent(name)}?${formatDcQuery(where)}`;
  return parseConsulResponse(authMethod, await client.getJson(path, { token: where.token }), path);
}

/** Creates an auth method, or replaces the one with its name. Consul's response has no secrets of its Config. */
export async function tryCreateAuthMethod(
  route: AuthRoute,
  method: Readonly<Record<string, unknown>>,
): Promise<{ status: number; text: string }> {
  const { CreateIndex: _, ModifyIndex: __, ...fields } = method;
  const body = JSON.stringify(fields);
  const { status, text } = await route.send("/v1/acl/auth-method", { method: "PUT", body });
  return {
    status,
    text: status === 200 ? "" : redactConsulResponse(text, collectLongStrings(method.Config)),
  };
}

/** @throws AppError with Consul's words, without the secrets in the method's Config. */
export async function createAuthMethodOrThrow(route: AuthRoute, method: AuthMethod): Promise<void> {
  const answer = await tryCreateAuthMethod(route, method);
  if (answer.status !== 200) throw toConsulResponseError(answer);
}

/** Consul's errors repeat invalid values, which can be secrets. */
function collectLongStrings(value: unknown): string[] {
  if (typeof value === "string") return value.length < 6 ? [] : [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(collectLongStrings) : [];
}
