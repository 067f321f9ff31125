import { z } from "zod";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { readUnlessAclsDisabled } from "../acl/acls-disabled.ts";
import { readAclPermissions } from "../acl/permissions.ts";
import type { ConsulClient } from "../client.ts";
import type { QueryOptions } from "../client-types.ts";
import { hasConsulErrorText } from "../errors/consul-texts.ts";

/**
 * Requests for Consul's data about itself. Each function gets the client and the datacenter, and validates the response
 * strictly.
 */

/** Another program than Consul, or another version, can respond with different JSON. */
export function parseConsulResponse<Schema extends z.ZodType>(
  schema: Schema,
  json: unknown,
  path: string,
): z.output<Schema> {
  const parsed = schema.safeParse(json);
  if (parsed.success) return parsed.data;
  throw new AppError(
    "consul_error",
    `This address doesn't seem to be Consul: unexpected response to ${path}.`,
    { cause: parsed.error },
  );
}

const leaderTimeoutMs = 5_000;
const formatDcQuery = (datacenter: string) => `dc=${encodeURIComponent(datacenter)}`;

/** `/v1/status/leader`: the leader's raft address, or null if no address knows one. */
export async function readLeader(
  client: ConsulClient,
  datacenter: string,
  address?: string,
): Promise<string | null> {
  const path = `/v1/status/leader?${formatDcQuery(datacenter)}`;
  // A server without contact to its leader responds with an empty text. One that doesn't respond must not block the
  // others for long.
  const options = {
    ...(address ? { address } : {}),
    timeoutMs: leaderTimeoutMs,
    isPoor: (json: unknown) => json === "",
  };
  const text = parseConsulResponse(z.string(), await client.getJson(path, options), path);
  return text === "" ? null : text;
}

/** The responding agent's clock, or null if a proxy removes the header. */
export async function readAgentClock(client: ConsulClient): Promise<number | null> {
  const { date } = await client.getJsonWithStaleness("/v1/status/leader");
  const timeMs = Date.parse(date ?? "");
  return Number.isNaN(timeMs) ? null : timeMs;
}

/** `/v1/catalog/datacenters`, nearest first. */
export async function readDatacenters(client: ConsulClient, options: QueryOptions = {}): Promise<string[]> {
  const path = "/v1/catalog/datacenters";
  return parseConsulResponse(z.array(z.string()), await client.getJson(path, options), path);
}

const selfSchema = z.object({
  Config: z.object({ Datacenter: z.string(), Version: z.string(), Server: z.boolean() }),
  Member: z.object({ Addr: z.string(), Tags: z.record(z.string(), z.string()).nullish() }).nullish(),
  Stats: z.object({ raft: z.record(z.string(), z.string()).nullish() }).nullish(),
});
export type AgentSelf = {
  datacenter: string;
  version: string;
  server: boolean;
  /** ip:port of raft, when the agent is a server. */
  serverAddress: string | null;
  /** The raft index that this server has applied. */
  appliedIndex: number | null;
};

/** `/v1/agent/self`; needs agent:read. */
export async function readAgentSelf(
  client: ConsulClient,
  options: Pick<QueryOptions, "token" | "address" | "datacenter"> = {},
): Promise<AgentSelf> {
  const path = "/v1/agent/self";
  const { Config, Member, Stats } = parseConsulResponse(
    selfSchema,
    await client.getJson(path, options),
    path,
  );
  const port = Member?.Tags?.port;
  const applied = Number(Stats?.raft?.applied_index ?? Number.NaN);
  return {
    datacenter: Config.Datacenter,
    version: Config.Version,
    server: Config.Server,
    serverAddress: Config.Server && Member && port ? `${Member.Addr}:${port}` : null,
    appliedIndex: Number.isSafeInteger(applied) ? applied : null,
  };
}

const healthSchema = z.object({
  Healthy: z.boolean(),
  Servers: z
    .array(
      z.object({
        ID: z.string(),
        Name: z.string(),
        Address: z.string(),
        Version: z.string(),
        Leader: z.boolean(),
        Healthy: z.boolean(),
        /** As Go writes durations. */
        LastContact: z.string().optional().catch(undefined),
        LastIndex: z.number().optional(),
        Voter: z.boolean().optional(),
      }),
    )
    .nullable()
    .transform((servers) => servers ?? []),
});
type AutopilotHealth = z.output<typeof healthSchema>;

const autopilotDenials = new WeakMap<ConsulClient, unknown>();

/**
 * `/v1/operator/autopilot/health`; needs operator:read. Consul answers 429 when a server is unhealthy. It logs every
 * denied request as an error, so after the first one, this asks for the permission before it tries again.
 */
export async function readAutopilot(
  client: ConsulClient,
  datacenter: string,
  token?: string,
  options: Pick<QueryOptions, "address" | "timeoutMs"> = {},
): Promise<AutopilotHealth> {
  const path = `/v1/operator/autopilot/health?${formatDcQuery(datacenter)}`;
  if (autopilotDenials.has(client)) {
    const right = { Resource: "operator", Access: "read" } as const;
    const allowed = await readAclPermissions(client, { datacenter, token }, [right]).catch(
      (error: unknown) => {
        // Consul is down, or a gateway has sent a page instead of JSON. The request below reports that.
        if (isAppError(error) || error instanceof SyntaxError) return null;
        throw error;
      },
    );
    if (allowed?.[0] === false) {
      // Callers expect this function to fail with "no leader" if there is none, so it sends another request to the leader.
      await client.getJson(`/v1/catalog/service/consul?${formatDcQuery(datacenter)}&leader=`, {
        ...options,
        token,
      });
      throw autopilotDenials.get(client);
    }
  }
  try {
    return parseConsulResponse(
      healthSchema,
      await client.getJson(path, { ...options, token, acceptStatuses: [429] }),
      path,
    );
  } catch (error) {
    if (token === undefined && hasConsulErrorText("denied", error)) autopilotDenials.set(client, error);
    throw error;
  }
}

const tokenSelfSchema = z.object({
  AccessorID: z.string(),
  Policies: z.array(z.object({ ID: z.string(), Name: z.string() })).nullish(),
  CreateTime: z.string().nullish(),
  ExpirationTime: z.string().nullish(),
});
/**
 * `/v1/acl/token/self`: null when ACLs are off.
 * @param staleAt sends a stale read to this address. Only works with `datacenter`
 */
export async function readTokenSelf(
  client: ConsulClient,
  token?: string,
  datacenter?: string,
  staleAt?: string,
) {
  const path = `/v1/acl/token/self${datacenter === undefined ? "" : `?${formatDcQuery(datacenter)}`}`;
  async function read() {
    const json = await (staleAt === undefined
      ? client.getJson(path, { token })
      : client.getJson(`${path}&stale`, { token, address: staleAt }));
    const self = parseConsulResponse(tokenSelfSchema, json, path);
    return {
      accessorId: self.AccessorID,
      policies: self.Policies ?? [],
      createdAt: self.CreateTime ?? null,
      expiresAt: self.ExpirationTime ?? null,
    };
  }
  return readUnlessAclsDisabled(client, read, staleAt);
}

/**
 * Whether a token has a permission (`/v1/internal/acl/authorize`, which Consul's own pages use).
 * @returns null if this Consul version can't tell.
 */
export async function readHasPermission(
  client: ConsulClient,
  permission: { resource: string; access: string; token?: string },
): Promise<boolean | null> {
  const path = "/v1/internal/acl/authorize";
  const body = JSON.stringify([{ Resource: permission.resource, Access: permission.access }]);
  const { status, text } = await client.change(path, { method: "POST", body, token: permission.token });
  if (status !== 200) return null;
  const answers = z.array(z.object({ Allow: z.boolean() })).safeParse(parseJsonOrNull(text));
  return answers.success ? (answers.data[0]?.Allow ?? null) : null;
}

function parseJsonOrNull(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return null;
  }
}

/** The cluster's id, from the trust domain of its certificates; null where Connect is off. */
export async function readClusterId(
  client: ConsulClient,
  datacenter: string,
  token?: string,
): Promise<string | null> {
  const path = `/v1/connect/ca/roots?${formatDcQuery(datacenter)}`;
  const response = await client.getJson(path, { token }).catch((error: unknown) => {
    if (hasConsulErrorText("connectDisabled", error)) return {};
    throw error;
  });
  const roots = parseConsulResponse(z.object({ TrustDomain: z.string().nullish() }), response, path);
  const [id = ""] = (roots.TrustDomain ?? "").split(".");
  return id === "" ? null : id;
}
