import { hash } from "node:crypto";
import type { VerifyReport } from "../contract.ts";
import { createInspector } from "../inspect/inspector.ts";
import { findFirstVersionWithRecords } from "../loadable/index.ts";
import { isIssuedToken } from "../records/owners.ts";
import { type KvRecord, type OtherRecord, type RecordVisitor, zeroTime } from "../records/visitor.ts";
import { createVaultFinder } from "../vault-storage.ts";

/** A key to read back from a restored Consul. */
export type SampledKey = {
  readonly key: string;
  readonly valueSha256: string;
  /** A decimal number: flags have 64 bits. */
  readonly flags: string;
};

/** The facts about an archive that a restore needs. Plain data, because it can come from a thread. */
export type ArchiveRestoreFacts = {
  readonly report: VerifyReport;
  /** The name in the node records. */
  readonly datacenter: string | null;
  /** The versions of the servers, or of the known agents if there are none. */
  readonly versions: readonly string[];
  /** The first version that knows its records. Just after a restore, `versions` can be those of the restored snapshot. */
  readonly minimumVersion: string;
  readonly edition: "community" | "enterprise";
  readonly hasAclTokens: boolean;
  /** The paths under which Vault stores its data. */
  readonly vaults: readonly string[];
  /** Records that Consul removes automatically, with names from `toKindAndIdentityKey`. */
  readonly endsByItself: readonly string[];
  /** The same for the tokens of workloads, which only disappear from a datacenter that is in use, and not in a drill. */
  readonly issuedTokens: readonly string[];
  /**
   * Identities of nodes without an agent. They have no serfHealth check, with which the leader detects lost agents, so
   * they stay in the catalog until a user removes them.
   */
  readonly externalNodes: readonly string[];
  readonly sample: readonly SampledKey[];
};

export type RestoreFactsOptions = {
  /** The approximate number of keys to sample, spread over all keys. */
  readonly sampleKeys: number;
  /** Tokens that expire before this time count as removed automatically. */
  readonly endsBeforeMs: number;
};

/** Values of this size can be read back together in one response. */
const sampledValueBytesMax = 1024 * 1024;
/** The names need memory. Further expired tokens are reported as missing. */
const recordNamesMax = 200_000;
const nodesMax = 200_000;

export const toKindAndIdentityKey = (kind: string, identity: string): string => `${kind} ${identity}`;

/**
 * The identity of the node that a catalog record belongs to. In compound names, the slashes of the node's name are
 * escaped.
 */
export function toNodeIdentity(kind: string, identity: string): string {
  if (kind === "node") return identity;
  const [first = ""] = identity.split("/");
  return first.replaceAll("%2F", "/").replaceAll("%25", "%");
}

/** Collects the facts while an archive is verified with its values. */
export function createRestoreFactsCollector(options: RestoreFactsOptions) {
  const inspector = createInspector();
  const sampler = createSampler(options.sampleKeys);
  const expiringRecords: string[] = [];
  const issuedTokens: string[] = [];
  const nodes = createExternalNodeCollector();
  const vaults = createVaultFinder();
  const visitor: RecordVisitor = {
    kv: (record) => {
      inspector.kv?.(record);
      sampler.take(record);
      vaults.take(record.key);
    },
    other: (record) => {
      inspector.other?.(record);
      nodes.take(record);
      if (issuedTokens.length < recordNamesMax && isIssuedToken(record))
        issuedTokens.push(toKindAndIdentityKey(record.kind, record.identity));
      if (expiringRecords.length < recordNamesMax && mayBeRemovedByConsul(record, options.endsBeforeMs))
        expiringRecords.push(toKindAndIdentityKey(record.kind, record.identity));
    },
  };
  return {
    visitor,
    result: (report: VerifyReport): ArchiveRestoreFacts => {
      const { datacenters, serverVersions, consulVersions, counts, edition, types, configEntriesByKind } =
        inspector.result(report);
      const versions = serverVersions.names.length > 0 ? serverVersions : consulVersions;
      return {
        report,
        datacenter: datacenters.names[0] ?? null,
        versions: versions.names,
        minimumVersion: findFirstVersionWithRecords(
          types.map(({ type }) => type),
          configEntriesByKind.names.map(({ name }) => name),
        ).join("."),
        edition,
        hasAclTokens: counts.aclTokens + counts.legacyAcls > 0,
        vaults: vaults.result(),
        endsByItself: expiringRecords,
        issuedTokens,
        externalNodes: nodes.result(),
        sample: sampler.result(),
      };
    },
  };
}

/** Expired tokens and replaced root certificates, which the leader removes, and queries that end with their session. */
export function mayBeRemovedByConsul(
  { kind, fields }: Pick<OtherRecord, "kind" | "fields">,
  endsBeforeMs: number,
): boolean {
  if (kind === "prepared-query") return typeof fields.Session === "string" && fields.Session !== "";
  if (kind === "ca-root") return fields.Active === false;
  const { ExpirationTime: expires } = fields;
  return (
    kind === "acl-token" &&
    typeof expires === "string" &&
    expires !== zeroTime &&
    Date.parse(expires) < endsBeforeMs
  );
}

function createExternalNodeCollector() {
  const nodes = new Set<string>();
  const withAgent = new Set<string>();
  return {
    take({ kind, identity }: OtherRecord): void {
      // Names of nodes in other partitions or from a peer start with brackets. They can disappear together with these.
      if (kind === "node" && !identity.startsWith("[") && nodes.size < nodesMax) nodes.add(identity);
      else if (kind === "check" && identity.endsWith("/serfHealth") && withAgent.size < nodesMax)
        withAgent.add(toNodeIdentity(kind, identity));
    },
    // Beyond the limit, it is unknown which agents have a check, so no node counts as external.
    result: (): string[] =>
      withAgent.size < nodesMax ? [...nodes].filter((node) => !withAgent.has(node)) : [],
  };
}

/** Samples every nth key. The total is only known at the end, so n doubles whenever there are too many samples. */
function createSampler(sampleSize: number) {
  let stride = 1;
  let readableKeys = 0;
  let samples: SampledKey[] = [];
  return {
    take(record: KvRecord): void {
      if (!canSampleKey(record)) return;
      const isNext = readableKeys % stride === 0;
      readableKeys += 1;
      if (!isNext) return;
      const value = record.value ?? new Uint8Array();
      samples.push({
        key: Buffer.from(record.key).toString("utf8"),
        valueSha256: hash("sha256", value),
        flags: String(record.flags),
      });
      if (samples.length < sampleSize * 2) return;
      samples = samples.filter((_, at) => at % 2 === 0);
      stride *= 2;
    },
    result(): SampledKey[] {
      const step = samples.length / sampleSize;
      if (step <= 1) return samples;
      return Array.from({ length: sampleSize }, (_, at) => samples[Math.floor(at * step)]).filter(
        (key) => key !== undefined,
      );
    },
  };
}

/**
 * A locked key can disappear with its session, a key that isn't UTF-8 can't be requested, and namespaces need
 * Enterprise.
 */
function canSampleKey(record: KvRecord): boolean {
  if (record.session !== "" || record.namespace !== "" || record.partition !== "") return false;
  if (record.valueBytes > sampledValueBytesMax || (record.valueBytes > 0 && record.value === null))
    return false;
  const key = Buffer.from(record.key);
  return key.length > 0 && Buffer.from(key.toString("utf8")).equals(key);
}
