import { getMapField, getTextField } from "../records/identity.ts";
import { isRecordFields } from "../records/msgpack-reader.ts";
import type { DecodedFieldValue, OtherRecord, RecordFields } from "../records/visitor.ts";
import type { FaultList } from "./fault-list.ts";

/** How many node names are remembered, in about 15 MB. Duplicate names aren't detected beyond that. */
const nodesMax = 100_000;

type SeenNode = { readonly name: string; id: string; isAlive: boolean };
/** `isWhole` is false if the node occurred earlier, because some of its services can have come then. */
type CurrentNode = { readonly key: string; readonly services: Set<string>; readonly isWhole: boolean };

/**
 * Checks registrations together, because a check needs its node and its service. Consul writes each node, then its
 * services, then its checks, so only the services of one node must be remembered.
 */
export class CatalogCheck {
  readonly #faults: FaultList;
  readonly #nodes = new Map<string, SeenNode>();
  #currentNode: CurrentNode = { key: "", services: new Set(), isWhole: true };

  constructor(faults: FaultList) {
    this.#faults = faults;
  }

  add({ fields }: OtherRecord): void {
    const name = getTextField(fields, "Node");
    const key = toNodeKey(fields, name);
    if (key !== this.#currentNode.key) {
      this.#currentNode = { key, services: new Set(), isWhole: !this.#nodes.has(key) };
    }
    this.#addNode(key, name, getTextField(fields, "ID"));
    const service = getMapField(fields, "Service");
    const check = getMapField(fields, "Check");
    if (service !== null) {
      this.#addService(name, fields, service);
    }
    if (check !== null) {
      this.#addCheck(name, fields, check);
    }
  }

  #addNode(key: string, name: string, id: string): void {
    const existingNode = this.#nodes.get(key);
    if (existingNode === undefined) {
      if (this.#nodes.size < nodesMax) {
        this.#nodes.set(key, { name, id, isAlive: false });
      }
      return;
    }
    // A registration without an ID means the existing node, and a node without an ID can be taken over.
    if (id !== "" && existingNode.id !== "" && existingNode.id !== id && existingNode.isAlive) {
      this.#faults.add("node-name-taken", `node ${existingNode.name} / ${name}`);
    } else {
      existingNode.id = id;
    }
  }

  #addService(node: string, fields: RecordFields, service: RecordFields): void {
    const id = getTextField(service, "ID");
    this.#currentNode.services.add(toServiceKey(service, id));
    if (isOfOtherPeer(fields, service)) {
      this.#faults.add("other-peer", `service ${node}/${id}`);
    }
    if (!isServiceMetaAccepted(getTextField(service, "Kind"), service.Meta)) {
      this.#faults.add("service-meta", `service ${node}/${id}`);
    }
  }

  #addCheck(node: string, fields: RecordFields, check: RecordFields): void {
    const id = getTextField(check, "CheckID");
    const checkNodeName = getTextField(check, "Node");
    if (!isSameName(checkNodeName, node)) {
      this.#faults.add(
        "check-of-other-node",
        `check ${id} of node ${checkNodeName || "without a name"} at ${node}`,
      );
      return;
    }
    if (checkNodeName !== node) {
      this.#faults.add("check-node-case", `node ${checkNodeName} / ${node}`);
    }
    if (isOfOtherPeer(fields, check)) {
      this.#faults.add("other-peer", `check ${node}/${id}`);
    }
    const serviceId = getTextField(check, "ServiceID");
    const { services, isWhole } = this.#currentNode;
    if (serviceId !== "" && isWhole && !services.has(toServiceKey(check, serviceId))) {
      this.#faults.add("check-of-missing-service", `check ${node}/${id} of service ${serviceId}`);
    }
    const currentNode = this.#nodes.get(this.#currentNode.key);
    if (currentNode !== undefined && id === "serfHealth") {
      currentNode.isAlive = !["", "critical"].includes(getTextField(check, "Status"));
    }
  }
}

/** Names are kept in lower case, per partition and peer. */
function toNodeKey(fields: RecordFields, name: string): string {
  const partition = getTextField(fields, "Partition") || "default";
  return [getTextField(fields, "PeerName"), partition, name].join("\0").toLowerCase();
}

function toServiceKey(owner: RecordFields, id: string): string {
  return `${getTextField(owner, "Namespace") || "default"}\0${id}`.toLowerCase();
}

/**
 * Go compares letter by letter. Names that are equal here in either case are also equal in Go, so no name is wrongly
 * called different.
 */
function isSameName(first: string, other: string): boolean {
  return first.toLowerCase() === other.toLowerCase() || first.toUpperCase() === other.toUpperCase();
}

function isOfOtherPeer(registration: RecordFields, part: RecordFields): boolean {
  const peer = getTextField(part, "PeerName");
  return peer !== "" && !isSameName(peer, getTextField(registration, "PeerName"));
}

const pairsMax = 64;
const keyBytesMax = 128;
const valueBytesMax = 512;
/** The only reserved key that users can set, and only on mesh gateways. */
const federationKey = "consul-wan-federation";

/** Whether Consul accepts a service with this metadata. Each restore checks it again. */
function isServiceMetaAccepted(serviceKind: string, meta: DecodedFieldValue | undefined): boolean {
  if (!isRecordFields(meta)) {
    return true;
  }
  const pairs = Object.entries(meta);
  return pairs.length <= pairsMax && pairs.every(([key, value]) => isPairAccepted(serviceKind, key, value));
}

function isPairAccepted(serviceKind: string, key: string, value: DecodedFieldValue): boolean {
  if (key.length > keyBytesMax || !/^[a-zA-Z0-9_-]+$/.test(key)) {
    return false;
  }
  if (key.startsWith("consul-") && !(key === federationKey && serviceKind === "mesh-gateway")) {
    return false;
  }
  return typeof value === "string"
    ? Buffer.byteLength(value) <= valueBytesMax
    : !(value instanceof Uint8Array) || value.length <= valueBytesMax;
}
