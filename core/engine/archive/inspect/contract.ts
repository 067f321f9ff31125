// The result of an inspection of a snapshot's contents. Browser-safe: types only.
import type { LoadFault } from "../loadable/contract.ts";

export type SnapshotServer = {
  readonly suffrage: "voter" | "nonvoter" | "staging";
  readonly id: string;
  readonly address: string;
};

export type RecordTypeCount = {
  readonly type: number;
  /** Consul's name of the type, or `Unknown(N)`. */
  readonly name: string;
  readonly count: number;
  /** Bytes in state.bin, each record's type byte included. */
  readonly bytes: number;
};

/** Counts per name, largest first. `more` counts the names beyond the limit. */
export type NamedCounts = {
  readonly names: readonly { readonly name: string; readonly count: number }[];
  /** Items whose names are not in `names`, because there were too many names. */
  readonly more: number;
};

/** Names in byte order, and whether some were dropped because there were too many. */
export type NameList = { readonly names: readonly string[]; readonly hasMore: boolean };

type KvPrefix = {
  /** The first parts of the keys, joined by `/`; without the last `/`. */
  readonly prefix: string;
  readonly count: number;
  /** The size of the records in state.bin. */
  readonly bytes: number;
};

export type KvInspection = {
  /** All keys, with or without the filter. */
  readonly count: number;
  readonly valueBytes: number;
  /** Bytes of the largest value. */
  readonly largestValueBytes: number;
  /** Keys that a session holds. */
  readonly locked: number;
  readonly depth: number;
  readonly filter: string;
  /** The prefixes of keys that start with the filter, largest first, then in byte order. */
  readonly prefixes: readonly KvPrefix[];
  /** Keys that start with the filter but whose prefix isn't listed, because there are too many. */
  readonly unlisted: { readonly count: number; readonly bytes: number };
};

export type InspectedServer = {
  readonly id: string;
  readonly address: string;
  readonly suffrage: SnapshotServer["suffrage"];
  /** From the catalog by the server's ID, or null if it isn't there. */
  readonly node: string | null;
  readonly version: string | null;
};

export type ObjectCounts = {
  readonly nodes: number;
  readonly services: number;
  readonly serviceNames: number;
  readonly checks: number;
  readonly sessions: number;
  readonly coordinates: number;
  readonly tombstones: number;
  readonly aclTokens: number;
  readonly aclPolicies: number;
  readonly aclRoles: number;
  readonly aclBindingRules: number;
  readonly aclAuthMethods: number;
  /** Tokens of the ACL system before 1.4. Consul 1.11 and later can't restore them. */
  readonly legacyAcls: number;
  readonly preparedQueries: number;
  /** Intention records before 1.9, and the sources of service-intentions since then. */
  readonly intentions: number;
  readonly configEntries: number;
  readonly caRoots: number;
  readonly peerings: number;
  readonly peeringTrustBundles: number;
  readonly resources: number;
  readonly namespaces: number;
  readonly partitions: number;
  readonly unknown: number;
};

export type Inspection = {
  /** The Consul versions of nodes and servers at their last registration, not only of the servers. */
  readonly consulVersions: NameList;
  /** Versions of the servers alone. */
  readonly serverVersions: NameList;
  /** Enterprise where a record has a namespace or a partition, or a type that only Enterprise writes. */
  readonly edition: "community" | "enterprise";
  readonly datacenters: NameList;
  /** The ID of the cluster in its CA configuration; null where Connect was never on. */
  readonly clusterId: string | null;
  /** The servers of meta.json, with their data from the catalog. */
  readonly servers: readonly InspectedServer[];
  /** When raft started the snapshot, in ISO 8601, from the ID in meta.json. null if the ID has another format. */
  readonly createdAt: string | null;
  /** Counted as Consul does: sorted by size, with the header added to the first record. */
  readonly types: readonly RecordTypeCount[];
  readonly stateBytes: number;
  readonly kv: KvInspection;
  readonly counts: ObjectCounts;
  readonly checksByStatus: NamedCounts;
  readonly configEntriesByKind: NamedCounts;
  /** Instances by name. */
  readonly servicesByName: NamedCounts;
  /** Problems that would stop any Consul version from loading this snapshot. `judgeLoad` checks a specific version. */
  readonly loadFaults: readonly LoadFault[];
};
