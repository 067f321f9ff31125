import type { ContentsIndex } from "../contents-index/open.ts";
import { decodeRecordLine } from "../contents-index/record-lines.ts";
import type { Inspection } from "../contract.ts";
import { getMapField, getTextField } from "../records/identity.ts";
import type { KvRecord, OtherRecord, RecordFields, RecordKind } from "../records/visitor.ts";
import { redactRecord } from "../redaction/redact-record.ts";
import type { Fingerprinter } from "../redaction/redacted-value.ts";
import type { LastingRecordCounts } from "./contract.ts";
import { countLastingRecords, createLastingRecordCounter } from "./counts.ts";
import { findAgentNodeName, getNonSecretText, isWithoutLock, listAgentNodes } from "./index-facts.ts";

type OutlinedRecord = Pick<OtherRecord, "kind" | "identity" | "fields">;

/** A service instance. Its `id` includes the address, because a pod of a StatefulSet keeps its ID at a new one. */
type Instance = { id: string; name: string; node: string };

/** What a restore must know about an archive. It has no secrets, and takes a fraction of the time of an index. */
export type ArchiveOutline = {
  /** The number of records of each type that occurs, keys included. */
  kinds: ReadonlyMap<RecordKind, number>;
  counts: LastingRecordCounts;
  inspection: Inspection;
  /** The nodes with a Consul agent, in lower case. */
  agentNodes: ReadonlySet<string>;
  /** Sidecars are left out, because they belong to another instance. So are the services of peers. */
  instances: readonly Instance[];
  /** Tokens, policies, intentions and peerings, with only some of their fields. */
  records: readonly OutlinedRecord[];
};

const outlinedFields: { readonly [kind in RecordKind]?: readonly string[] } = {
  "acl-token": [
    "AccessorID",
    "AuthMethod",
    "Description",
    "ExpirationTime",
    "ServiceIdentities",
    "TemplatedPolicies",
  ],
  "acl-policy": ["ID"],
  intention: ["Action"],
  "config-entry": ["Entry"],
  peering: ["ID", "Name", "State"],
};

/** Outlines an archive while it is read, as a visitor of its records. */
export function createOutliner(computeFingerprint: Fingerprinter) {
  const kinds = new Map<RecordKind, number>();
  const count = (kind: RecordKind) => kinds.set(kind, (kinds.get(kind) ?? 0) + 1);
  const counter = createLastingRecordCounter();
  const { add, ...collected } = createOutlineCollector((record) => redactRecord(record, computeFingerprint));
  let keysWithoutLock = 0;
  return {
    kv(record: KvRecord): void {
      count("kv");
      if (isWithoutLock(record)) keysWithoutLock += 1;
    },
    other(record: OtherRecord): void {
      count(record.kind);
      counter.add(record);
      add(record);
    },
    result: (inspection: Inspection): ArchiveOutline => ({
      ...collected,
      kinds,
      counts: counter.result(kinds, keysWithoutLock),
      inspection,
    }),
  };
}

/** The preflight and the verdict both need the outline of the chosen snapshot. It stays while its index is open. */
const outlines = new WeakMap<ContentsIndex, ArchiveOutline>();

/** The same outline for an archive that has an index, whose records are redacted already. */
export async function loadIndexOutline(index: ContentsIndex): Promise<ArchiveOutline> {
  const outline = outlines.get(index) ?? (await readOutline(index));
  outlines.set(index, outline);
  return outline;
}

/** An outline without the instances of other services than Consul's own. Decoding those takes most of the time. */
export const readOutlineWithoutWorkloads = (index: ContentsIndex): Promise<ArchiveOutline> =>
  readOutline(index, (line) => line.includes('"Service":"consul"'));

async function readOutline(
  index: ContentsIndex,
  isWantedService?: (line: string) => boolean,
): Promise<ArchiveOutline> {
  const { add, ...collected } = createOutlineCollector((record) => record);
  const kinds = new Map(index.kinds().map(({ kind, count }) => [kind, count]));
  for (const kind of kinds.keys()) {
    if (kind !== "service" && outlinedFields[kind] === undefined) continue;
    for await (const lines of index.readRecordLines(kind))
      for (const line of lines)
        if (kind !== "service" || (isWantedService?.(line) ?? true)) add(decodeRecordLine(kind, line));
  }
  for (const node of await listAgentNodes(index)) collected.agentNodes.add(node.toLowerCase());
  const inspection = index.facts.inspection as unknown as Inspection;
  return { ...collected, kinds, counts: await countLastingRecords(index), inspection };
}

function createOutlineCollector(redact: (record: OutlinedRecord) => Omit<OutlinedRecord, "kind">) {
  const agentNodes = new Set<string>();
  const instances: Instance[] = [];
  const records: OutlinedRecord[] = [];

  function add(record: OutlinedRecord): void {
    const { kind, fields } = record;
    const agentNode = kind === "check" ? findAgentNodeName(fields) : null;
    if (agentNode !== null) agentNodes.add(agentNode.toLowerCase());
    const instance = kind === "service" ? toServiceInstance(fields) : null;
    if (instance !== null) instances.push(instance);
    const names = outlinedFields[kind];
    if (names === undefined || (kind === "config-entry" && !record.identity.includes("service-intentions/")))
      return;
    const redacted = redact(record);
    const outlineFields = Object.fromEntries(names.map((name) => [name, redacted.fields[name] ?? null]));
    records.push({ kind, identity: redacted.identity, fields: outlineFields });
  }

  return { add, agentNodes, instances, records };
}

function toServiceInstance(fields: RecordFields): Instance | null {
  const service = getMapField(fields, "Service");
  if (service === null || service.Kind === "connect-proxy" || getTextField(service, "PeerName") !== "")
    return null;
  const node = getNonSecretText(fields, "Node");
  const address = getNonSecretText(service, "Address") || getNonSecretText(fields, "Address");
  const scope = ["Partition", "Namespace"].map((name) => getNonSecretText(service, name) || "default");
  return {
    id: [...scope, node, getNonSecretText(service, "ID"), address, service.Port].join(" "),
    name: getNonSecretText(service, "Service"),
    node: node.toLowerCase(),
  };
}
