import { getListField, getMapField, getTextField } from "../records/identity.ts";
import type { OtherRecord, RecordFields, RecordKind } from "../records/visitor.ts";
import { BoundedCounts } from "./bounded-counts.ts";
import type { NamedCounts, ObjectCounts } from "./contract.ts";

const serviceNamesMax = 100_000;
const statusesMax = 100;
const kindsMax = 1_000;

/** Counts all records except keys. */
export class ObjectTally {
  readonly #kinds = new Map<RecordKind, number>();
  readonly #serviceNames = new BoundedCounts(serviceNamesMax);
  readonly #statuses = new BoundedCounts(statusesMax);
  readonly #configKinds = new BoundedCounts(kindsMax);
  #intentionSources = 0;

  add({ kind, fields }: OtherRecord): void {
    this.#kinds.set(kind, (this.#kinds.get(kind) ?? 0) + 1);
    if (kind === "service") {
      this.#serviceNames.add(getTextField(getMapField(fields, "Service"), "Service"));
    } else if (kind === "check") {
      this.#statuses.add(getTextField(getMapField(fields, "Check"), "Status"));
    } else if (kind === "config-entry") {
      this.#addConfigEntry(fields);
    }
  }

  counts(): ObjectCounts {
    const getKindCount = (kind: RecordKind): number => this.#kinds.get(kind) ?? 0;
    return {
      nodes: getKindCount("node"),
      services: getKindCount("service"),
      serviceNames: this.#serviceNames.size,
      checks: getKindCount("check"),
      sessions: getKindCount("session"),
      coordinates: getKindCount("coordinate"),
      tombstones: getKindCount("tombstone"),
      aclTokens: getKindCount("acl-token"),
      aclPolicies: getKindCount("acl-policy"),
      aclRoles: getKindCount("acl-role"),
      aclBindingRules: getKindCount("acl-binding-rule"),
      aclAuthMethods: getKindCount("acl-auth-method"),
      legacyAcls: getKindCount("acl-legacy"),
      preparedQueries: getKindCount("prepared-query"),
      intentions: getKindCount("intention") + this.#intentionSources,
      configEntries: getKindCount("config-entry"),
      caRoots: getKindCount("ca-root"),
      peerings: getKindCount("peering"),
      peeringTrustBundles: getKindCount("peering-trust-bundle"),
      resources: getKindCount("resource"),
      namespaces: getKindCount("namespace"),
      partitions: getKindCount("partition"),
      unknown: getKindCount("unknown"),
    };
  }

  getCountsByName(): {
    readonly checksByStatus: NamedCounts;
    readonly configEntriesByKind: NamedCounts;
    readonly servicesByName: NamedCounts;
  } {
    return {
      checksByStatus: this.#statuses.counts(),
      configEntriesByKind: this.#configKinds.counts(),
      servicesByName: this.#serviceNames.counts(),
    };
  }

  #addConfigEntry(fields: RecordFields): void {
    const kind = getTextField(fields, "Kind");
    this.#configKinds.add(kind);
    if (kind === "service-intentions") {
      this.#intentionSources += getListField(getMapField(fields, "Entry"), "Sources").length;
    }
  }
}
