import {
  type DecodedFieldValue,
  isRecordFields,
  type RecordFields,
  type RecordKind,
} from "#core/engine/archive/index.ts";

/** The record types that `addRecord` needs. */
export const archivedKinds = ["node", "service", "session", "acl-policy", "acl-role", "acl-token"] as const;

type ArchivedNode = {
  name: string;
  id: string;
  address: string;
  /** One of its services has the node's address as its own. Only the agent can change that. */
  hasServiceAddress: boolean;
};
/** An ACL record that grants some of its permissions only in these datacenters. */
export type DatacenterBoundAcl = { kind: "policy" | "role" | "token"; name: string; datacenters: string[] };

export type ArchivedNodeFacts = {
  /** Nodes with an ID, by their name in lower case: Consul ignores the case. */
  nodes: ReadonlyMap<string, ArchivedNode>;
  /** Sessions without a TTL by their ID, each with the keys that it locks. */
  sessions: ReadonlyMap<string, string[]>;
  bound: readonly DatacenterBoundAcl[];
  /** The nodes that have the service `consul`. */
  servers: ReadonlySet<ArchivedNode>;
};

/** Collects the facts from records in the order of an archive, where nodes and sessions come before what refers to them. */
export function createArchivedFactsCollector() {
  const nodes = new Map<string, ArchivedNode>();
  const sessions = new Map<string, string[]>();
  const bound: DatacenterBoundAcl[] = [];
  const servers = new Set<ArchivedNode>();

  function addDatacenterBoundAcls(
    kind: DatacenterBoundAcl["kind"],
    name: DecodedFieldValue | undefined,
    lists: string[][],
  ): void {
    for (const datacenters of lists)
      if (datacenters.length > 0) bound.push({ kind, name: toText(name), datacenters });
  }

  return {
    addRecord(kind: RecordKind, { identity, fields }: { identity: string; fields: RecordFields }): void {
      // Records of a peer or of another partition start with brackets.
      if (identity.startsWith("[")) return;
      const name = toText(fields.Node);
      if (kind === "node" && toText(fields.ID) !== "") {
        const node = {
          name,
          id: toText(fields.ID),
          address: toText(fields.Address),
          hasServiceAddress: false,
        };
        nodes.set(name.toLowerCase(), node);
      }
      const node = kind === "service" ? nodes.get(name.toLowerCase()) : undefined;
      if (node !== undefined && toMap(fields.Service).Address === node.address) node.hasServiceAddress = true;
      if (node !== undefined && toMap(fields.Service).Service === "consul") servers.add(node);
      if (kind === "session" && ["", "0s"].includes(toText(fields.TTL))) sessions.set(toText(fields.ID), []);
      if (kind === "acl-policy")
        addDatacenterBoundAcls("policy", fields.Name, [toList(fields.Datacenters).map(toText)]);
      if (kind === "acl-role") addDatacenterBoundAcls("role", fields.Name, getIdentityDatacenters(fields));
      if (kind === "acl-token")
        addDatacenterBoundAcls("token", fields.AccessorID, getIdentityDatacenters(fields));
    },
    addLockedKey({ key, session }: { key: Uint8Array; session: string }): void {
      sessions.get(session)?.push(Buffer.from(key).toString("utf8"));
    },
    getFacts: (): ArchivedNodeFacts => ({ nodes, sessions, bound, servers }),
  };
}

function getIdentityDatacenters(fields: RecordFields): string[][] {
  const withLists = [...toList(fields.ServiceIdentities), ...toList(fields.TemplatedPolicies)];
  return [
    ...withLists.map((identity) => toList(toMap(identity).Datacenters).map(toText)),
    ...toList(fields.NodeIdentities).map((identity) => [toText(toMap(identity).Datacenter)]),
  ];
}

const toText = (value: DecodedFieldValue | undefined): string => (typeof value === "string" ? value : "");
const toList = (value: DecodedFieldValue | undefined): readonly DecodedFieldValue[] =>
  Array.isArray(value) ? value : [];
const toMap = (value: DecodedFieldValue | undefined): RecordFields => (isRecordFields(value) ? value : {});
