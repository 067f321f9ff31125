import type { ErrorCode, ErrorReason } from "#core/kernel/errors.ts";
import { stripForwardingPrefix } from "./consul-texts.ts";

/** The advice for every token without the permission for snapshots, whatever Consul's words were. */
export const tokenHelp =
  'Snapshots and restores require an ACL token with acl = "write" (a management token).';

/** The meaning of one of Consul's own texts, and how to fix it. */
type ConsulRefusal = { code: ErrorCode; help: string; retryable: boolean; reason?: ErrorReason };

/** `snapshotHelp`: what to do if the refused request was one for a snapshot or a restore. */
type Row = {
  pattern: RegExp;
  code: ErrorCode;
  help: string;
  snapshotHelp?: string;
  retryable?: true;
  reason?: ErrorReason;
};

/** What Consul's texts from 1.8 to 2.1 mean for users. The first match counts. */
const rows: readonly Row[] = [
  {
    pattern: /no cluster leader|raft leader not found|leadership has not been established/i,
    code: "consul_no_leader",
    help: "",
    retryable: true,
  },
  {
    pattern: /not ready to serve consistent reads/i,
    code: "consul_no_leader",
    help: "The leader was just elected. Try again in a moment.",
    retryable: true,
  },
  {
    pattern: /no known consul servers/i,
    code: "consul_error",
    help: "The agent at this address is a client that can't find any server at the moment.",
    retryable: true,
  },
  {
    pattern: /no path to datacenter/i,
    code: "consul_unknown_datacenter",
    help: "This cluster doesn't know the datacenter, or the WAN connection to it is down.",
  },
  {
    pattern: /remote dc has no server currently reachable/i,
    code: "consul_unknown_datacenter",
    help: "The servers of that datacenter or the WAN connection to them are down.",
  },
  {
    pattern: /endpoint is blocked by agent configuration/i,
    code: "consul_error",
    help: "The token isn't the problem: the agent blocks this endpoint through http_config.block_endpoints. Use another server, or remove the endpoint from the list.",
  },
  {
    pattern: /^access is restricted$/i,
    code: "consul_error",
    help: "The token isn't the problem: the agent's http_config.allow_write_http_from doesn't include Snapkeep's IP address.",
  },
  {
    pattern: /token has expired/i,
    code: "consul_denied",
    help: "Use another token.",
    snapshotHelp: 'Create a new token with acl = "write" and set it for this cluster.',
  },
  {
    pattern: /acl system must be bootstrapped/i,
    code: "consul_denied",
    // Consul's words are the same in both cases. `explainRefusal` asks which one it is.
    help: "These servers may be new and empty, or a secondary datacenter that needs a global token.",
    reason: "not_bootstrapped",
  },
  {
    pattern: /acl not found|supplied token does not exist|cannot resolve root acl/i,
    code: "consul_denied",
    help: "The token was deleted, has expired or belongs to another cluster.",
    snapshotHelp:
      'The token was deleted, has expired or belongs to another cluster. Use a token with acl = "write" (a management token).',
  },
  // Consul names the missing permission since 1.12, and before that only says no. Each endpoint needs another one.
  { pattern: /permission denied/i, code: "consul_denied", help: "", snapshotHelp: tokenHelp },
  {
    pattern: /too many concurrent connections/i,
    code: "consul_error",
    help: "The agent's limits.http_max_conns_per_client was reached. It counts all connections from this IP address, including other users of the same gateway.",
    retryable: true,
  },
  {
    pattern: /rpc rate limit exceeded/i,
    code: "consul_error",
    help: "The agent's limits.rpc_rate was exceeded by all of its clients together. Try again in a moment.",
    retryable: true,
  },
  {
    pattern: /rate limit exceeded|rate limit reached/i,
    code: "consul_error",
    help: "The servers' limits.request_limits was exceeded. Try again in a moment.",
    retryable: true,
  },
  {
    pattern: /no space left on device/i,
    code: "consul_error",
    help: "The Consul server's disk is full. Consul writes the whole archive to its TMPDIR before it sends or loads it.",
  },
  {
    pattern: /failed to create (?:temp )?snapshot file/i,
    code: "consul_error",
    help: "The Consul server writes the archive to its TMPDIR first. Make sure that the folder exists and Consul can write to it.",
  },
  {
    pattern: /failed to open snapshot/i,
    code: "consul_error",
    // The client has retried by now. Raft keeps the two snapshots with the highest terms, and without raft.db, terms begin anew.
    help: "If this repeats, raft.db was probably deleted, and Consul now removes each new snapshot in favour of its old ones. On each server, move the folders out of raft/snapshots, and keep them. Don't restart Consul until a snapshot has succeeded on that server. On a follower, take a stale one.",
    retryable: true,
  },
  {
    pattern: /nothing new to snapshot|cannot take snapshot now/i,
    code: "consul_error",
    help: "That server just started or joined. Try again in a moment.",
    retryable: true,
  },
];

export const refusalPatterns: readonly RegExp[] = rows.map(({ pattern }) => pattern);

/**
 * @param isSnapshot whether the refused request was one to `/v1/snapshot`.
 * @returns null if the text isn't one of Consul's refusals.
 */
export function recognizeConsulRefusal(consulText: string, isSnapshot: boolean): ConsulRefusal | null {
  const row = rows.find((candidate) => candidate.pattern.test(stripForwardingPrefix(consulText)));
  if (row === undefined) return null;
  const help = isSnapshot ? (row.snapshotHelp ?? row.help) : row.help;
  return {
    code: row.code,
    help,
    retryable: row.retryable ?? false,
    ...(row.reason && { reason: row.reason }),
  };
}
