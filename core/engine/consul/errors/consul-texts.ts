import { isAppError } from "#core/kernel/errors.ts";

/** Each agent that forwards a request adds this: a client, a follower, and a server that asks another datacenter. */
export const forwardingPrefix = /rpc error making call: /gi;

/** An error as the server that handled the request wrote it. */
export const stripForwardingPrefix = (text: string): string => text.replace(forwardingPrefix, "").trim();

/**
 * The errors of Consul 1.8 to 2.1 that Snapkeep acts on. Only the text identifies them: forwarding loses the type of an
 * error, so the same one can be a 404 from the leader and a 500 from any other agent.
 */
const errorPatterns = {
  aclsDisabled: /ACL support disabled/i,
  /** A newer agent says the second when its older servers don't know the token. */
  aclNotFound: /ACL not found|Supplied token does not exist/i,
  notBootstrapped: /ACL system must be bootstrapped/i,
  denied: /permission denied/i,
  /** Consul names the missing permission only since 1.12, and not for every endpoint. */
  deniedWithoutRule: /permission denied\.?$/i,
  /** The agent only accepts GET from this host, because of `http_config.allow_write_http_from`. */
  writesRestricted: /^Access is restricted$/,
  unknownDatacenter: /no path to datacenter/i,
  rateLimited: /^(?:RPC )?rate limit exceeded/i,
  tooManyConnections: /too many concurrent connections/i,
  /** No server has started the work. */
  notStarted:
    /^(?:No cluster leader|Raft leader not found in server lookup mapping|No path to datacenter|No known Consul servers|Not ready to serve consistent reads|node is not the leader|(?:RPC )?rate limit exceeded)/i,
  /** The agent couldn't connect to the server that it forwards to. A snapshot dials once, and before it sends anything. */
  dialFailed: /^(?:rpc error getting client: )?(?:failed to get conn: )?dial tcp\b/i,
  /** The agent lost its server, or the leader its role. A write may have happened. */
  serverLost:
    /^rpc error\b|(?:^|: )(?:(?:unexpected )?EOF|stream closed|session shutdown|connection is shut down|i\/o (?:timeout|deadline reached)|connection reset(?: by peer)?|broken pipe|leadership lost while committing log)$/i,
  /** Go's error for a body that didn't arrive in time. */
  timedOut: /i\/o timeout/,
  /** Raft refuses before it writes anything. */
  noSnapshotYet: /nothing new to snapshot|cannot take snapshot now/i,
  snapshotOvertaken: /failed to open snapshot/i,
  /** An agent that forwards a snapshot lost its connection before the first byte. Consul 2.0.4 does that now and then. */
  snapshotReset: /^failed to decode response: .*connection reset by peer$/i,
  keyNameInvalid: /invalid key name/i,
  keyNotFound: /doesn't exist/,
  indexStale: /index is stale/,
  /** The policy, role, binding rule, query or intention that an update names doesn't exist. */
  nothingToUpdate: /^cannot (?:find|modify non-existent)/i,
  configEntryNotFound: /^config entry not found/i,
  /** The agent or its server is older than this kind, so entries of it may still exist. */
  unknownConfigKind: /invalid config entry kind/i,
  connectDisabled: /Connect must be enabled/i,
  queryNotFound: /query not found/i,
  linkedPolicyNotFound: /no such ACL policy/i,
  authMethodWithoutName: /no Name is set/i,
  legacyIntentionRefused: /legacy/i,
  checkNotFound: /unknown check|associated TTL/i,
  /** Go's text, and those of gateways that end TLS. */
  needsHttps: /HTTP request (?:was sent )?to (?:an )?HTTPS|plain HTTP to an SSL/i,
} satisfies Record<string, RegExp>;

const unknownPath = /invalid config key "([^"]+)"/g;
const unknownName = /json: unknown field "([^"]+)"/;

export type ConsulErrorName = keyof typeof errorPatterns;

/** Everything that this file looks for in a response. */
export const consulErrorPatterns: readonly RegExp[] = [
  ...Object.values(errorPatterns),
  unknownPath,
  unknownName,
];

/**
 * Whether Consul has responded with this error, through however many agents.
 * @param response the text of a response, or the error that the client has made of it.
 */
export function hasConsulErrorText(name: ConsulErrorName, response: unknown): boolean {
  const text = isAppError(response) ? response.userMessage : response;
  return typeof text === "string" && errorPatterns[name].test(stripForwardingPrefix(text));
}

/** The fields of a request that this Consul doesn't know: all paths for a config entry, otherwise the first name. */
export function parseUnknownFields(text: string): { paths: string[]; name: string | undefined } {
  const paths = [...text.matchAll(unknownPath)].map(([, path = ""]) => path);
  return { paths, name: unknownName.exec(text)?.[1] };
}
