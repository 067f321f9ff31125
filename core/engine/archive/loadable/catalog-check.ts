import { fieldsOf, textOf } from "../records/identity.ts";
import type { OtherRecord, RecordFields } from "../records/visitor.ts";
import type { FaultList } from "./fault-list.ts";
import { isServiceMetaTaken } from "./service-meta.ts";

/** How many node names are remembered, in about 15 MB. Duplicate names aren't detected beyond that. */
const nodesMax = 100_000;

type SeenNode = { readonly name: string; id: string; isAlive: boolean };
/** `isWhole` is false if the node occurred earlier, because some of its services can have come then. */
type NodeInHand = { readonly key: string; readonly services: Set<string>; readonly isWhole: boolean };

/**
 * Checks registrations together, because a check needs its node and its service. Consul writes each node, then its
 * services, then its checks, so only the services of one node must be remembered.
 */
export class CatalogCheck {
  readonly #faults: FaultList;
  readonly #nodes = new Map<string, SeenNode>();
  #inHand: NodeInHand = { key: "", services: new Set(), isWhole: true };

  constructor(faults: FaultList) {
    this.#faults = faults;
  }

  add({ fields }: OtherRecord): void {
    const name = textOf(fields, "Node");
    const key = nodeKey(fields, name);
    if (key !== this.#inHand.key) {
      this.#inHand = { key, services: new Set(), isWhole: !this.#nodes.has(key) };
    }
    this.#addNode(key, name, textOf(fields, "ID"));
    const service = fieldsOf(fields, "Service");
    const check = fieldsOf(fields, "Check");
    if (service !== null) {
      this.#addService(name, fields, service);
    }
    if (check !== null) {
      this.#addCheck(name, fields, check);
    }
  }

  #addNode(key: string, name: string, id: string): void {
    const known = this.#nodes.get(key);
    if (known === undefined) {
      if (this.#nodes.size < nodesMax) {
        this.#nodes.set(key, { name, id, isAlive: false });
      }
      return;
    }
    // A registration without an ID means the existing node, and a node without an ID can be taken over.
    if (id !== "" && known.id !== "" && known.id !== id && known.isAlive) {
      this.#faults.add("node-name-taken", `node ${known.name} / ${name}`);
    } else {
      known.id = id;
    }
  }

  #addService(node: string, fields: RecordFields, service: RecordFields): void {
    const id = textOf(service, "ID");
    this.#inHand.services.add(serviceKey(service, id));
    if (isOfOtherPeer(fields, service)) {
      this.#faults.add("other-peer", `service ${node}/${id}`);
    }
    if (!isServiceMetaTaken(textOf(service, "Kind"), service.Meta)) {
      this.#faults.add("service-meta", `service ${node}/${id}`);
    }
  }

  #addCheck(node: string, fields: RecordFields, check: RecordFields): void {
    const id = textOf(check, "CheckID");
    const named = textOf(check, "Node");
    if (!isSameName(named, node)) {
      this.#faults.add("check-of-other-node", `check ${id} of node ${named || "without a name"} at ${node}`);
      return;
    }
    if (named !== node) {
      this.#faults.add("check-node-case", `node ${named} / ${node}`);
    }
    if (isOfOtherPeer(fields, check)) {
      this.#faults.add("other-peer", `check ${node}/${id}`);
    }
    const serviceId = textOf(check, "ServiceID");
    const { services, isWhole } = this.#inHand;
    if (serviceId !== "" && isWhole && !services.has(serviceKey(check, serviceId))) {
      this.#faults.add("check-of-missing-service", `check ${node}/${id} of service ${serviceId}`);
    }
    const seen = this.#nodes.get(this.#inHand.key);
    if (seen !== undefined && id === "serfHealth") {
      seen.isAlive = !["", "critical"].includes(textOf(check, "Status"));
    }
  }
}

/** Names are kept in lower case, per partition and peer. */
function nodeKey(fields: RecordFields, name: string): string {
  const partition = textOf(fields, "Partition") || "default";
  return [textOf(fields, "PeerName"), partition, name].join("\0").toLowerCase();
}

function serviceKey(owner: RecordFields, id: string): string {
  return `${textOf(owner, "Namespace") || "default"}\0${id}`.toLowerCase();
}

/**
 * Go compares letter by letter. Names that are equal here in either case are also equal in Go, so no name is wrongly
 * called different.
 */
function isSameName(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase() || one.toUpperCase() === other.toUpperCase();
}

function isOfOtherPeer(registration: RecordFields, part: RecordFields): boolean {
  const peer = textOf(part, "PeerName");
  return peer !== "" && !isSameName(peer, textOf(registration, "PeerName"));
}
