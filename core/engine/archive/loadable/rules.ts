// All ways in which an insert of Consul's restore can fail. A restore is one transaction: a single failed record stops
// the leader, and stops it again whenever it starts from that snapshot.
//
// Taken from agent/consul/fsm/snapshot*.go and agent/consul/state of 1.8.7, 1.9.17, 1.10 to 1.22 and 2.1. Not included:
// record types and kinds of config entries that a version doesn't know, which have their own table (versions.ts),
// and fields that changed their type, which no version of Consul has done so far.
import type { VersionSpan } from "./version-span.ts";

export type LoadRule = {
  /** The problem as a title: "Health checks spell their node name in a different case". */
  readonly title: string;
  /** Why Consul stops. */
  readonly because: string;
  /** The versions that do. */
  readonly fails: readonly VersionSpan[];
  /** How to fix it in the cluster with these records. null if no Consul creates such records itself. */
  readonly fix: string | null;
  /** Only read here in part, where Consul has a parser: never enough to refuse a restore. */
  readonly isGuess?: true;
  /** Enterprise can load them. */
  readonly onlyCommunity?: true;
};

const allVersions: readonly VersionSpan[] = [{}];

export const loadRules = {
  "check-node-case": {
    title: "Health checks spell their node name in a different case",
    because:
      "Consul treats both spellings as one node, but versions before 1.11.4 compare them case-sensitively when loading a snapshot.",
    fails: [{ before: [1, 11, 4] }],
    fix: "Remove these checks with PUT /v1/catalog/deregister (Node and CheckID), and register them again with the current node name.",
  },
  "check-of-other-node": {
    title: "Health checks refer to a different node",
    because: "A check and its node must have the same node name.",
    fails: allVersions,
    fix: null,
  },
  "check-of-missing-service": {
    title: "Health checks refer to a service that doesn't exist on their node",
    because: "Consul accepts a service check only if the service exists.",
    fails: allVersions,
    fix: "Remove these checks with PUT /v1/catalog/deregister (Node and CheckID).",
  },
  "other-peer": {
    title: "Services or checks belong to a different peer than their node",
    because: "Since 1.13, a registration can only have one peer.",
    fails: [{ from: [1, 13, 0] }],
    fix: null,
  },
  "node-name-taken": {
    title: "Two nodes have the same name, ignoring case",
    because: "The first node is alive and has a different ID, so its name is reserved.",
    fails: allVersions,
    fix: "Remove one of them with PUT /v1/catalog/deregister (Node).",
  },
  "service-meta": {
    title: "Services have invalid metadata",
    because:
      "Consul allows up to 64 pairs. Keys can have up to 128 letters, digits, - and _ and can't start with consul-. Values can have up to 512 bytes.",
    fails: allVersions,
    fix: "Register these services again with less metadata.",
  },
  "token-without-accessor": {
    title: "ACL tokens have no AccessorID",
    because:
      "Tokens created before Consul 1.4 got an AccessorID only while ACLs were enabled. Since 1.15, every token needs one.",
    fails: [{ from: [1, 15, 0] }],
    fix: "Enable ACLs in a Consul version before 1.15 that has these tokens. The leader then assigns the AccessorIDs.",
  },
  "token-expiry": {
    title: "ACL tokens expired before 1970",
    because: "Consul sorts tokens by the seconds since then.",
    fails: allVersions,
    fix: null,
  },
  "policy-link": {
    title: "ACL tokens or roles have links without an ID",
    because: "Since 1.11 Consul sorts them by the UUIDs of their policies and roles.",
    fails: [{ from: [1, 11, 0] }],
    fix: "Save these tokens and roles again with their current policies: consul acl token update, consul acl role update.",
  },
  "no-value": {
    title: "Records are missing an indexed value",
    because: "Consul needs it to index the record.",
    fails: allVersions,
    fix: null,
  },
  "no-uuid": {
    title: "Records have an ID that isn't a UUID",
    because: "Consul sorts them by its 16 bytes.",
    fails: allVersions,
    fix: null,
  },
  "session-id": {
    title: "Sessions have an ID that isn't a UUID",
    because: "Before 1.11 Consul sorted sessions by the 16 bytes of their IDs.",
    fails: [{ before: [1, 11, 0] }],
    fix: null,
  },
  "session-check": {
    title: "Sessions depend on a check without a name",
    because: "Since 1.11 Consul sorts sessions by the names of their checks.",
    fails: [{ from: [1, 11, 0] }],
    fix: "End these sessions with PUT /v1/session/destroy/<ID>.",
  },
  "query-template-type": {
    title: "Prepared queries have an unknown template type",
    because: "Consul only supports name_prefix_match.",
    fails: allVersions,
    fix: null,
  },
  "query-template": {
    title: "Prepared query templates may not compile",
    because: "Consul compiles each template when it loads it.",
    fails: allVersions,
    fix: "Save these queries again. PUT /v1/query/<ID> reports template errors.",
    isGuess: true,
  },
  "proxy-protocol": {
    title: "proxy-defaults has a protocol that isn't a string",
    because: "Consul 1.15.10, 1.16.6, 1.17.3 and 1.18 and later read the protocol when loading the entry.",
    fails: [
      { from: [1, 15, 10], before: [1, 16, 0] },
      { from: [1, 16, 6], before: [1, 17, 0] },
      { from: [1, 17, 3] },
    ],
    fix: 'Save it again with a protocol like "http": consul config write.',
  },
  "sameness-group": {
    title: "The snapshot contains sameness groups, an Enterprise feature",
    because: "Since 1.16, the Community Edition rejects these entries.",
    fails: [{ from: [1, 16, 0] }],
    fix: "Delete these entries: consul config delete -kind sameness-group -name <name>.",
    onlyCommunity: true,
  },
  "old-virtual-ip": {
    title: "Virtual IPs are in the format of Consul 1.11 and 1.12",
    because: "Consul 1.13.0 can't read them. Consul 1.13.1 can.",
    fails: [{ from: [1, 13, 0], before: [1, 13, 1] }],
    fix: "Upgrade Consul to 1.13.1 or later.",
  },
} as const satisfies Record<string, LoadRule>;

export type LoadRuleName = keyof typeof loadRules;
