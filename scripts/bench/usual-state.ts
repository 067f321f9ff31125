import { hash } from "node:crypto";
import { inParallel } from "../../testing/consul/consul-seed.ts";
import { type ConsulTarget, callConsul } from "../../testing/consul-http.ts";

/** Consul's limit for one transaction. */
const operationsMax = 64;
export const keysPerFolder = 100;
const hashToHex = (number: number, length: number) => hash("sha256", String(number)).slice(0, length);
const getNode = (instance: number) => Math.floor(instance / 20);
/** Nothing connects to these addresses. */
const formatAddress = (node: number) => `192.0.2.${1 + (node % 250)}`;
const formatServiceName = (instance: number) => `app-${Math.floor(instance / 10)}`;
const formatInstanceId = (instance: number) => `${formatServiceName(instance)}-${hashToHex(instance, 10)}`;

/** Writes small keys in folders of 100, and one service instance with a check for every six keys. */
export async function seedUsualState(client: ConsulTarget, keys: number): Promise<void> {
  const write = (count: number, toOperation: (number: number) => object) => {
    const starts = Array.from({ length: Math.ceil(count / operationsMax) }, (_, at) => at * operationsMax);
    return inParallel(starts, 4, (start) => {
      const length = Math.min(operationsMax, count - start);
      const operations = Array.from({ length }, (_, at) => toOperation(start + at));
      return callConsul(client, "PUT", "/v1/txn", operations);
    });
  };
  const instances = Math.ceil(keys / 6);
  await write(getNode(instances - 1) + 1, setNode);
  await write(instances, setService);
  await write(instances, setCheck);
  await write(keys, setKey);
}

function setNode(node: number) {
  const Address = formatAddress(node);
  const Node = {
    Node: `host-${node}`,
    Address,
    TaggedAddresses: { lan: Address, wan: Address },
    Meta: { zone: `zone-${node % 3}`, os: "linux" },
  };
  return { Node: { Verb: "set", Node } };
}

function setService(instance: number) {
  const Service = {
    ID: formatInstanceId(instance),
    Service: formatServiceName(instance),
    Tags: ["http", `v${instance % 7}`],
    Address: formatAddress(getNode(instance)),
    Port: 20_000 + (instance % 9_000),
    Meta: { team: `team-${instance % 40}`, commit: hashToHex(instance, 12) },
  };
  return { Service: { Verb: "set", Node: `host-${getNode(instance)}`, Service } };
}

function setCheck(instance: number) {
  const Check = {
    Node: `host-${getNode(instance)}`,
    CheckID: `service:${formatInstanceId(instance)}`,
    Name: `Service '${formatServiceName(instance)}' check`,
    Status: "passing",
    ServiceID: formatInstanceId(instance),
    Output: 'HTTP GET /health: 200 OK Output: {"status":"UP"}',
  };
  return { Check: { Verb: "set", Check } };
}

function setKey(key: number) {
  const value = {
    enabled: key % 2 === 0,
    owner: `team-${key % 40}`,
    timeoutMs: key % 5_000,
    endpoint: `app-${key % 500}.service.consul:8080`,
    revision: hashToHex(key, 64),
  };
  const Key = `config/app-${Math.floor(key / keysPerFolder)}/setting-${key % keysPerFolder}`;
  return { KV: { Verb: "set", Key, Value: btoa(JSON.stringify(value)) } };
}
