import type { SnapshotMeta } from "../contract.ts";
import { getMapField, getTextField } from "../records/identity.ts";
import type { KvRecord, OtherRecord, RecordFields } from "../records/visitor.ts";
import { BoundedCounts } from "./bounded-counts.ts";
import type { InspectedServer, Inspection } from "./contract.ts";

const factsMax = 100;
/** A cluster has three to seven. Servers that left stay in the catalog for three days. */
const serversMax = 1_000;
const firstEnterpriseType = 64;

type CatalogServer = Pick<InspectedServer, "id" | "address" | "node" | "version">;

/** Finds out which cluster a snapshot is from. */
export class ClusterFacts {
  readonly #versions = new BoundedCounts(factsMax);
  readonly #serverVersions = new BoundedCounts(factsMax);
  readonly #datacenters = new BoundedCounts(factsMax);
  readonly #servers: CatalogServer[] = [];
  #clusterId: string | null = null;
  #isEnterprise = false;

  addKv(record: KvRecord): void {
    if (record.namespace !== "" || record.partition !== "") {
      this.#isEnterprise = true;
    }
  }

  add(record: OtherRecord): void {
    const { fields, kind } = record;
    if (record.type >= firstEnterpriseType || hasTenancy(fields)) {
      this.#isEnterprise = true;
    }
    // Records imported from a peer don't describe this cluster.
    if (kind === "node" && getTextField(fields, "PeerName") === "") {
      this.#addNode(fields);
    } else if (kind === "service" && getTextField(fields, "PeerName") === "") {
      this.#addService(fields);
    } else if (kind === "ca-config") {
      this.#clusterId = getTextField(fields, "ClusterID") || this.#clusterId;
    }
  }

  result(
    meta: SnapshotMeta | null,
  ): Pick<
    Inspection,
    "consulVersions" | "serverVersions" | "edition" | "datacenters" | "clusterId" | "servers" | "createdAt"
  > {
    return {
      consulVersions: this.#versions.list(),
      serverVersions: this.#serverVersions.list(),
      edition: this.#isEnterprise ? "enterprise" : "community",
      datacenters: this.#datacenters.list(),
      clusterId: this.#clusterId,
      servers: (meta?.servers ?? []).map((server) => this.#describe(server)),
      createdAt: meta === null ? null : parseCreationTime(meta),
    };
  }

  #addNode(fields: RecordFields): void {
    this.#datacenters.add(getTextField(fields, "Datacenter"));
    this.#addVersion(getTextField(getMapField(fields, "NodeMeta"), "consul-version"));
  }

  #addService(fields: RecordFields): void {
    const service = getMapField(fields, "Service");
    // Users can register more instances of this service, but only a server's has this ID.
    if (getTextField(service, "Service") !== "consul" || getTextField(service, "ID") !== "consul") {
      return;
    }
    const version = getTextField(getMapField(service, "Meta"), "version");
    this.#addVersion(version);
    if (version !== "") {
      this.#serverVersions.add(version);
    }
    if (this.#servers.length < serversMax) {
      const host = getTextField(fields, "Address");
      this.#servers.push({
        id: getTextField(fields, "ID"),
        address: `${host.includes(":") ? `[${host}]` : host}:${String(service?.Port)}`,
        node: getTextField(fields, "Node"),
        version: version || null,
      });
    }
  }

  #addVersion(version: string): void {
    if (version !== "") {
      this.#versions.add(version);
    }
  }

  #describe(server: SnapshotMeta["servers"][number]): InspectedServer {
    // Before raft protocol 3, a server's raft ID is its address.
    const field = server.id === server.address ? "address" : "id";
    const inCatalog = this.#servers.findLast((candidate) => candidate[field] === server.id);
    const { node, version } = inCatalog ?? { node: null, version: null };
    return { id: server.id, address: server.address, suffrage: server.suffrage, node, version };
  }
}

function hasTenancy(fields: RecordFields): boolean {
  return [fields, getMapField(fields, "Service"), getMapField(fields, "Entry")].some(
    (ns) => getTextField(ns, "Namespace") !== "" || getTextField(ns, "Partition") !== "",
  );
}

/** Raft names a snapshot `<term>-<index>-<unix ms>`. */
function parseCreationTime({ id, term, index }: SnapshotMeta): string | null {
  const start = `${term}-${index}-`;
  const milliseconds = id.startsWith(start) ? id.slice(start.length) : "";
  return /^[1-9]\d{0,14}$/.test(milliseconds) ? new Date(Number(milliseconds)).toISOString() : null;
}
