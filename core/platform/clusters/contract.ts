import { z } from "zod";
import { consulToken } from "#core/kernel/consul/consul-token.ts";
import { datacenterFields } from "#core/kernel/operations/common-outputs.ts";
import { toEditShape } from "#core/kernel/operations/edit-input.ts";
import { hasTokenParameter, repairPastedPem, tidyAddress } from "#core/kernel/text/pasted-text.ts";
import { clusterDefaults, healthStates, restoreApprovals, watchedFoldersMax } from "./names.ts";

export * from "./names.ts";

/** All formats of CONSUL_HTTP_ADDR: host:port, http://, https://, with a gateway's path, or unix:///path. */
const consulAddressSchema = z
  .string()
  .overwrite(tidyAddress)
  .min(1, "Enter an address, e.g. https://consul.example.com:8501")
  .max(300)
  .regex(/^\S+$/, "Enter an address, e.g. 10.0.3.11:8500 or https://consul.example.com:8501");

const hasHttpAddressWith = (addresses: string[], pattern: RegExp): boolean =>
  addresses.some((address) => !address.startsWith("unix://") && pattern.test(address));

const pem = z
  .string()
  .max(64 * 1024, "The certificate file must be 64 KB or smaller")
  .overwrite(repairPastedPem);

export const clusterInput = z.object({
  name: z
    .string()
    .trim()
    .min(1, "Enter a name")
    .max(60, "At most 60 characters")
    .regex(/^[A-Za-z0-9][A-Za-z0-9._-]*$/, "Use letters, digits, dot, dash and underscore"),
  /** Tried in this order. */
  addresses: z
    .array(consulAddressSchema)
    .min(1, "Enter an address")
    .max(20)
    // Rejected here, so that no password or token reaches the database, a log or a message.
    .refine(
      (addresses) => !hasHttpAddressWith(addresses, /@/),
      "Don't put a username or password in the address. Use the HTTP basic auth field",
    )
    .refine(
      (addresses) => !hasHttpAddressWith(addresses, /[?#][^?#]/) && !addresses.some(hasTokenParameter),
      "Enter the address without the ? or # and the parameters after it. A token belongs in the ACL token field",
    ),
  /** Write-only. undefined keeps the stored token, an empty text removes it. */
  token: consulToken.optional(),
  /** `user:password` of a gateway in front of Consul, as in CONSUL_HTTP_AUTH. Write-only, like the token. */
  httpAuth: z.string().trim().max(4096).optional(),
  caPem: pem.optional(),
  clientCertPem: pem.optional(),
  /** Write-only, like the token. */
  clientKeyPem: pem.optional(),
  tlsServerName: z.string().trim().max(253).default(clusterDefaults.tlsServerName),
  tlsVerify: z.boolean().default(clusterDefaults.tlsVerify),
  /** The maximum age of the latest good snapshot. */
  objectiveMinutes: z
    .number()
    .int()
    .min(5)
    .max(60 * 24 * 366)
    .default(clusterDefaults.objectiveMinutes),
  /**
   * Whether the RPO of a datacenter with an enabled schedule is that schedule's longest interval plus an hour. undefined
   * keeps the value, unless `objectiveMinutes` changes. Initially true, unless `objectiveMinutes` is given.
   */
  objectiveFollows: z.boolean().optional(),
  /** Whether restores into this cluster require approval. undefined keeps the value; initially `none`. */
  restoreApproval: z.enum(restoreApprovals).optional(),
  /**
   * An alert is raised if less than this percentage of the usual records is left. 0: never. undefined keeps the value;
   * initially 50.
   */
  removalPercent: z.number().int().min(0, "0 to 100").max(100, "0 to 100").optional(),
  /** Key folders that are also checked separately, such as `config/`. undefined keeps them. */
  watchedFolders: z
    .array(z.string().min(1, "Enter a folder, e.g. config/").max(500, "At most 500 characters"))
    .max(watchedFoldersMax, `At most ${watchedFoldersMax} folders`)
    .optional(),
  /** Whether the deletion check reads the names in its datacenters. undefined keeps the value; initially true. */
  liveCheck: z.boolean().optional(),
});
export type ClusterInput = z.input<typeof clusterInput>;
export const newClusterInput = z.object({
  ...toEditShape(clusterInput.shape),
  ...clusterInput.pick({ name: true, addresses: true }).shape,
  continuesHistory: z
    .boolean()
    .describe(
      "Whether it continues the removed cluster of this name, with its ID, snapshots, settings and roles. If unset, it only does if it has one of that cluster's servers.",
    )
    .optional(),
});
export const editClusterInput = z.object({ ...toEditShape(clusterInput.shape), id: z.string().max(200) });

/** Addresses of a cluster that lead to other servers than its other ones. */
const addressSide = z.object({
  addresses: z.array(z.string()),
  /** The raft addresses of the servers that last answered there. Empty if none had a leader since Snapkeep's start. */
  servers: z.array(z.string()),
  isInUse: z.boolean(),
});
export type AddressSide = z.infer<typeof addressSide>;

/** The public settings of a cluster: no secrets, only whether they are set. */
export const clusterView = z.object({
  id: z.string(),
  name: z.string(),
  /** environment: from CONSUL_HTTP_* at start; only the name and the RPO can be edited on the page. */
  source: z.enum(["environment", "console"]),
  addresses: z.array(z.string()),
  hasToken: z.boolean(),
  hasHttpAuth: z.boolean(),
  hasClientKey: z.boolean(),
  caPem: z.string(),
  /** When the CA certificate expires, if it can be read. ISO time. */
  caValidUntil: z.string().nullable(),
  clientCertPem: z.string(),
  /** The addresses that Snapkeep doesn't use, because they lead to other servers than the rest. */
  asideAddresses: z.array(z.string()).optional(),
  /** Only in the list of clusters, and only while addresses are set aside. */
  sides: z.array(addressSide).optional(),
  /** Why a renewed credential file isn't used yet. Only for the cluster of the environment. */
  filesProblem: z.string().nullable().optional(),
  /** Set if the cluster is managed in the settings file and can't be changed here. */
  fixed: z.string().nullable().optional(),
  tlsServerName: z.string(),
  tlsVerify: z.boolean(),
  objectiveMinutes: z.number(),
  objectiveFollows: z.boolean(),
  restoreApproval: z.enum(restoreApprovals),
  removalPercent: z.number(),
  watchedFolders: z.array(z.string()),
  liveCheck: z.boolean(),
  createdAt: z.string(),
  updatedAt: z.string(),
});
export type ClusterView = z.infer<typeof clusterView>;

/** A line of a connection test: pass, warning or block, as in the preflight. */
const connectionCheck = z.object({
  name: z.enum(["reached", "leader", "servers", "datacenters", "token", "clock", "known", "address"]),
  result: z.enum(["pass", "warning", "block"]),
  title: z.string(),
  detail: z.string(),
});
export const connectionReport = z.object({
  checks: z.array(connectionCheck),
  durationMs: z.number(),
  consulVersion: z.string().nullable(),
  datacenters: z.array(z.string()),
  ok: z.boolean(),
});
export type ConnectionCheck = z.infer<typeof connectionCheck>;
export type ConnectionReport = z.infer<typeof connectionReport>;

/** The connection in the form, saved or not. With `id`, missing secrets come from the saved one. */
export const testConnectionInput = clusterInput.extend({ id: z.string().max(200).optional() });
export type TestConnectionInput = z.input<typeof testConnectionInput>;

/** A large loss that no user has marked as intended. */
const largeLossFacts = z.object({
  id: z.string(),
  /** "1,204 of 1,204 keys": never their names. */
  lost: z.string(),
  /** They were removed between these two snapshots. null: there is no earlier one. */
  after: z.string().nullable(),
  before: z.string(),
  /** The latest snapshot with the records, or null if it no longer exists. */
  lastFull: z.object({ id: z.string(), takenAt: z.string() }).nullable(),
});
export type LargeLossFacts = z.infer<typeof largeLossFacts>;

/** The last known state of a datacenter. */
export const datacenterHealth = z.object({
  ...datacenterFields,
  state: z.enum(healthStates),
  leader: z.string().nullable(),
  /** The error of Consul or of the connection, if the state isn't ok. */
  problem: z.string().nullable(),
  /** Consul's error if it doesn't know the ACL token, or if the token has expired. */
  tokenProblem: z.string().optional(),
  /** There is a leader, but the next request failed with this error, which doesn't say whether Consul knows the token. */
  unclearAnswer: z.string().optional(),
  /** It has no leader at the addresses in use, and `problem` names those that are set aside. */
  hasAsideAddresses: z.boolean().optional(),
  /** It is unreachable, because this address answers with the servers of its agent's own datacenter. */
  misroutedAddress: z.string().optional(),
  /** All its servers have changed to those of another connected datacenter at this address. */
  movedAddress: z.string().optional(),
  /** When Snapkeep last found that all servers had been replaced at once. */
  newServersSince: z.string().optional(),
  /** When Snapkeep last found a leader after an outage. */
  recoveredAt: z.string().optional(),
  /** Since when more than one server has been unhealthy. */
  unhealthySince: z.string().optional(),
  serversTotal: z.number().nullable(),
  serversHealthy: z.number().nullable(),
  /** How many of the servers vote. Only with `servers`. */
  serversVoting: z.number().optional(),
  /** Consul didn't list its servers, because the token lacks operator:read. */
  lacksOperatorRead: z.boolean().optional(),
  /** Only with a leader, and if the token has operator:read. */
  servers: z.array(z.object({ name: z.string(), isLeader: z.boolean(), isHealthy: z.boolean() })).optional(),
  /** The longest time since a healthy server has heard from the leader. Only with `servers`. */
  lastContactMs: z.number().optional(),
  /** Without `servers`, it is the last known version. */
  consulVersion: z.string().nullable(),
  raftIndex: z.number().nullable(),
  checkedAt: z.string().nullable(),
  /** When the current state began. An outage keeps its start if it changes between `no_leader` and `unreachable`. */
  since: z.string().nullable(),
  /** The RPO that applies to this datacenter now. */
  objectiveMinutes: z.number(),
  /** The longest time between two runs of its schedule, if it has an enabled one. */
  scheduleGapMinutes: z.number().optional(),
  /** false: Consul doesn't list it, and it stays here until a user removes it. */
  isListed: z.boolean(),
  removal: largeLossFacts.nullable(),
});
export type DatacenterHealth = z.infer<typeof datacenterHealth>;

/** What a server still reports if there is no leader. */
export const serverAnswer = z.object({
  /** The requested HTTP address. null for a raft peer with an unknown HTTP address. */
  httpAddress: z.string().nullable(),
  /** The raft address in `status/peers`. */
  serverAddress: z.string().nullable(),
  answers: z.boolean(),
  /** "yes", "timed out", "refused" or Consul's words. */
  answerText: z.string(),
  /** It runs and has its data, but gives no snapshot until there is a leader. */
  isRestarted: z.boolean().optional(),
  /** The last raft index that it has stored. */
  index: z.number().nullable(),
  knownLeader: z.boolean().nullable(),
  lastContactMs: z.number().nullable(),
});
export const serverAnswers = z.object({ servers: z.array(serverAnswer), askedAt: z.string() });
export type ServerAnswer = z.infer<typeof serverAnswer>;
export type ServerAnswers = z.infer<typeof serverAnswers>;

export const clusterRef = z.object({ id: z.string().max(200) });
export const datacenterRef = z.object({
  clusterId: z.string().max(200),
  datacenter: z.string().min(1).max(200),
});
/** What backup scripts can ask about Consul's servers, as paths of its API. */
export const agentPaths = [
  "agent/self",
  "agent/members",
  "status/leader",
  "status/peers",
  "operator/raft/configuration",
  "operator/autopilot/health",
  "catalog/datacenters",
  "catalog/service/consul",
  "health/service/consul",
] as const;
export type AgentPath = (typeof agentPaths)[number];
/** Others, such as `wan` and `peer`, would leave the datacenter. */
const agentParameters = [
  "stale",
  "consistent",
  "leader",
  "max_stale",
  "filter",
  "tag",
  "node-meta",
  "passing",
  "segment",
] as const;
export const agentQuestion = datacenterRef.extend({
  path: z.enum(agentPaths).default("agent/self"),
  query: z
    .array(z.tuple([z.enum(agentParameters), z.string().max(16_384)]))
    .max(1_000)
    .default([]),
});
export type AgentQuestion = z.output<typeof agentQuestion>;
/** Consul's JSON, and the headers about its staleness. */
export const agentAnswer = z.object({
  json: z.unknown(),
  index: z.number().nullable(),
  knownLeader: z.boolean().nullable(),
  lastContactMs: z.number().nullable(),
});
export type AgentAnswer = z.infer<typeof agentAnswer>;

export const clusterList = z.object({
  clusters: z.array(clusterView),
  /** Whether there are clusters that the caller's roles don't cover. Datacenters then need their cluster's name. */
  hasOthers: z.boolean(),
  /** The last names of removed clusters. Their snapshots and restores can have earlier names. */
  removed: z.array(z.object({ id: z.string(), name: z.string() })),
  /** The former names of current clusters, by which scripts still find them. */
  renamed: z.array(z.object({ id: z.string(), name: z.string() })),
});
export type ClusterList = z.infer<typeof clusterList>;
/** A cluster that has never responded, so that its datacenters are unknown. Often its address is wrong. */
export const unreachedCluster = z.object({
  clusterId: z.string(),
  clusterName: z.string(),
  problem: z.string(),
  since: z.string(),
});
export type UnreachedCluster = z.infer<typeof unreachedCluster>;
export const datacenterList = z.object({
  datacenters: z.array(datacenterHealth),
  unreached: z.array(unreachedCluster),
  checkedAt: z.string().nullable(),
});
export type DatacenterList = z.infer<typeof datacenterList>;
