import { describe, expect, it } from "vitest";
import type { DecodedFieldValue, OtherRecord, RecordFields, RecordKind } from "../records/visitor.ts";
import { toCanonicalRecord } from "./canonical.ts";
import { derivedFields, globalManagement, loadedFields } from "./derived.ts";
import { isDerivedRecord } from "./derived-fields.ts";
import { explainAutomaticChange, explainRecordAddedByConsul } from "./explain.ts";
import { explainMigratedRecords } from "./record-pairs.ts";

const record = (kind: RecordKind, identity: string, fields: RecordFields): OtherRecord => ({
  type: 0,
  offset: 0,
  bytes: 0,
  typeName: "",
  kind,
  identity,
  fields,
});

/** Identities that the patterns of the tables are for. */
const identities = [
  "proxy-defaults/global",
  "api-gateway/a",
  "server-management-token",
  "intention-format",
  globalManagement,
];
const identityFor = (of: RegExp | undefined): string =>
  identities.find((one) => of?.test(one) ?? true) ?? "none fits";

function at(path: string, value: DecodedFieldValue, more: RecordFields = {}): RecordFields {
  const steps = path.split(".");
  const last = steps.length - 1;
  return steps.reduceRight<RecordFields>(
    (inner, name, depth) => ({ [name]: depth === last ? value : inner, ...(depth === last ? more : {}) }),
    {},
  );
}

describe("a field that Consul derives", () => {
  it.each(derivedFields.map((field) => [`${field.kind} ${field.path}`, field] as const))(
    "%s is ignored, but changes to other fields still count",
    (_name, { kind, path, of }) => {
      const owner = { kind, identity: identityFor(of) };
      const content = (value: DecodedFieldValue, more?: RecordFields) =>
        toCanonicalRecord(at(path, value, more), owner).content;
      expect(content("a")).toBe(content("b"));
      expect(content("a")).toBe(content(null));
      expect(content("a", { Mine: "1" })).not.toBe(content("b", { Mine: "2" }));
      if (of !== undefined) {
        const other = { kind, identity: "service-defaults/web" };
        expect(toCanonicalRecord(at(path, "a"), other).content).not.toBe(
          toCanonicalRecord(at(path, "b"), other).content,
        );
      }
    },
  );
});

it.each([
  ["free-virtual-ip", "240.0.0.12/counter", true],
  ["free-virtual-ip", "240.0.0.12", false],
  ["config-entry", "bound-api-gateway/gw", true],
  ["config-entry", "[partition=a] bound-api-gateway/gw", true],
  ["config-entry", "api-gateway/bound-api-gateway/gw", false],
  ["system-metadata", "server-management-token", true],
  ["system-metadata", "virtual-ips", false],
] as const)("the record %s %s is derived by Consul: %s", (kind, identity, isOwn) => {
  expect(isDerivedRecord(kind, identity)).toBe(isOwn);
});

const management = { Policies: [{ ID: globalManagement, Name: "global-management" }] };
const excused: readonly [RecordKind, string, RecordFields, RecordFields, "migrated" | "lost"][] = [
  ["acl-token", "t", { Type: "management", ...management }, management, "migrated"],
  ["acl-policy", globalManagement, { Rules: "a" }, { Rules: "b" }, "migrated"],
  ["ca-root", "r", { Name: "Consul CA Root Cert" }, { Name: "Consul CA Primary Cert" }, "migrated"],
  ["ca-root", "r", { RootCert: "PEM" }, { RootCert: "PEM\n" }, "migrated"],
  ["system-metadata", "intention-format", { Value: "legacy" }, { Value: "config-entry" }, "migrated"],
  ["service-virtual-ip", "web", { ManualIPs: ["10.9.9.9"] }, { ManualIPs: null }, "lost"],
  ["service", "n/s", { Service: { Ports: [{ Port: 1 }] } }, { Service: { ID: "" } }, "lost"],
];

describe("changes when loading a snapshot", () => {
  it("has a case here for each line of the table", () => {
    const tested = excused.map(([kind, , before]) => `${kind} ${Object.keys(before)[0]}`);
    for (const { kind, path } of loadedFields) expect(tested).toContain(`${kind} ${path}`);
  });

  it.each(excused)(
    "%s %s: is attributed to Consul, unless another field changed, too",
    (kind, identity, a, b, act) => {
      const explain = (more: RecordFields, others: RecordFields) =>
        explainAutomaticChange(
          record(kind, identity, { ...a, ...more }),
          record(kind, identity, { ...b, ...others }),
          "Consul 9",
        );
      expect(explain({}, {})?.act).toBe(act);
      expect(explain({ Description: "a" }, { Description: "b" })).toBeNull();
      // In the other direction it is a user's change, except for fields that each version writes.
      if (identity !== globalManagement && !("Name" in a))
        expect(explainAutomaticChange(record(kind, identity, b), record(kind, identity, a), "")).toBeNull();
    },
  );

  it.each([
    [
      "a token that lost its permissions along with its type",
      "acl-token",
      { Type: "management" },
      { Type: "" },
    ],
    ["the rules of a user's policy", "acl-policy", { Rules: "a" }, { Rules: "b" }],
    ["another provider", "ca-root", { Name: "Consul CA Root Cert" }, { Name: "Vault CA Primary Cert" }],
    ["one of two manual IPs", "service-virtual-ip", { ManualIPs: ["a", "b"] }, { ManualIPs: ["a"] }],
    ["a key of a map", "node", { NodeMeta: { Rack: "1" } }, { NodeMeta: {} }],
    [
      "a subset",
      "config-entry",
      { Entry: { Subsets: { V1: {}, V2: {} } } },
      { Entry: { Subsets: { V1: {} } } },
    ],
    ["an item of a list", "service", { Service: { Tags: ["a", "b"] } }, { Service: { Tags: ["a"] } }],
    ["a field that is empty now", "service", { Service: { Ports: [1] } }, { Service: { Ports: null } }],
    ["a field of Protocol Buffers", "peering", { ManualServerAddresses: ["a"] }, {}],
  ] as const)("%s: is a user's change", (_name, kind, before, after) => {
    expect(explainAutomaticChange(record(kind, "x", before), record(kind, "x", after), "")).toBeNull();
  });

  it.each(["", "{", "null", "{}", '{"Policy":{}}'])(
    "feature gates of %j are never called the same",
    (text) => {
      const [before, after] = [text, `${text} `].map((Value) =>
        record("system-metadata", "feature-gates-state", { Value }),
      ) as [OtherRecord, OtherRecord];
      expect(explainAutomaticChange(before, after, "")).toBeNull();
    },
  );

  it("adds virtual IPs only where there were none, and no other metadata or policy", () => {
    const added = (kind: RecordKind, identity: string, wasThere = false) =>
      explainRecordAddedByConsul(kind, identity, "Consul 9", () => wasThere)?.act ?? null;
    expect(added("service-virtual-ip", "web")).toBe("migrated");
    expect(added("service-virtual-ip", "web", true)).toBeNull();
    expect(added("system-metadata", "intention-format")).toBe("migrated");
    expect(added("system-metadata", "feature-gates-version")).toBe("migrated");
    expect(added("system-metadata", "other")).toBeNull();
    expect(added("acl-policy", "8e39c4df")).toBeNull();
    expect(added("acl-token", "t")).toBeNull();
  });
});

describe("a record that Consul migrated", () => {
  const intention = record("intention", "i-1", {
    ID: "i-1",
    SourceName: "web",
    DestinationName: "db",
    Action: "deny",
    Meta: {},
  });
  const source = { Name: "web", Action: "deny", LegacyID: "i-1", LegacyMeta: {}, Precedence: 9 };
  const entry = (sources: readonly RecordFields[], more: RecordFields = {}) =>
    record("config-entry", "service-intentions/db", {
      Kind: "service-intentions",
      Entry: { Name: "db", Sources: sources, ...more },
    });
  const paired = (before: OtherRecord, after: OtherRecord) => [
    ...explainMigratedRecords({ onlyBefore: [before], onlyAfter: [after] }).keys(),
  ];

  it("is recognized if an intention became an equal source of a config entry", () => {
    const whole = entry([source]);
    expect(paired(intention, whole)).toEqual([intention, whole]);
    const others: RecordFields[] = [
      { Action: "allow" },
      { LegacyID: "i-2" },
      { Name: "api" },
      { Description: "x" },
    ];
    for (const other of others) expect(paired(intention, entry([{ ...source, ...other }]))).toEqual([]);
  });

  it("doesn't explain a config entry that also has another source or metadata", () => {
    expect(paired(intention, entry([source, { Name: "api", Action: "allow" }]))).toEqual([intention]);
    expect(paired(intention, entry([source], { Meta: { a: "b" } }))).toEqual([intention]);
  });

  it("is recognized if a token from before 1.4 kept its permissions", () => {
    const legacy = record("acl-legacy", "a", { ID: "secret", Name: "a", Type: "client", Rules: "r" });
    const token = (more: RecordFields) =>
      record("acl-token", "t", { SecretID: "secret", Description: "a", Type: "client", Rules: "r", ...more });
    expect(paired(legacy, token({}))).toHaveLength(2);
    expect(paired(legacy, token({ Rules: "" }))).toEqual([]);
    expect(paired(legacy, token({ SecretID: "other" }))).toEqual([]);
    const manager = record("acl-legacy", "a", { ID: "secret", Name: "a", Type: "management", Rules: "" });
    expect(paired(manager, token({ Type: "management", Rules: "" }))).toEqual([]);
    expect(paired(manager, token({ Type: "management", Rules: "", ...management }))).toHaveLength(2);
  });

  it("is recognized if the built-in CA has the same key under a new ID", () => {
    const state = (id: string, key: string) =>
      record("ca-provider-state", id, { ID: id, PrivateKey: key, RootCert: "PEM" });
    expect(paired(state("a", "key"), state("b", "key"))).toHaveLength(2);
    expect(paired(state("a", "key"), state("b", "other"))).toEqual([]);
  });
});
