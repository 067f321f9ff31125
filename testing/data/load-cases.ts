import type { LoadRuleName } from "#core/engine/archive/loadable/rules.ts";
import { encodeMsgpack, kvsEntry, type MsgpackValue, type TestRecord } from "./archive-writer.ts";
import { configEntry, goTime } from "./record-samples.ts";

/** Records that break a rule, with very similar ones that can be loaded. */
export type LoadCase = {
  readonly what: string;
  readonly rule: LoadRuleName;
  /** The record's name for users. */
  readonly named: string;
  readonly bad: readonly TestRecord[];
  readonly good: readonly TestRecord[];
  /** The first version that knows the type at all. */
  readonly since?: readonly [major: number, minor: number];
};

type Fields = { readonly [name: string]: MsgpackValue };
let made = 0;
/** A new ID with each call, because records with the same ID replace each other. */
const id = (): string => `5e1f0000-1111-2222-3333-${String(++made).padStart(12, "0")}`;
const record = (type: number, fields: Fields): TestRecord => ({
  type,
  value: { CreateIndex: 8, ModifyIndex: 8, ...fields },
});
const register = (node: string, fields: Fields = {}): TestRecord =>
  record(0, { Node: node, Address: "10.0.0.9", Datacenter: "dc1", Service: null, Check: null, ...fields });
const service = (name: string, fields: Fields = {}): MsgpackValue => ({
  ID: name,
  Service: name,
  Port: 80,
  ...fields,
});
const check = (node: string, fields: Fields = {}): MsgpackValue => ({
  Node: node,
  CheckID: "alive",
  Name: "alive",
  Status: "passing",
  ...fields,
});
const token = (fields: Fields): TestRecord =>
  record(17, { AccessorID: id(), SecretID: id(), Type: "client", ...fields });
const query = (fields: Fields): TestRecord => record(7, { ID: id(), ...fields });
const template = (service: string, fields: Fields = {}): Fields => ({
  Name: "geo",
  Template: { Type: "name_prefix_match", Regexp: "^geo-(.*?)$", ...fields },
  Service: { Service: service },
});

/** A required field that is missing, or that must be a UUID. */
function needed(kind: string, type: number, good: Fields, field: string, value: "" | "short"): LoadCase {
  return {
    what: `${kind} whose ${field} is ${value === "" ? "empty" : "short"}`,
    rule: value === "" ? "no-value" : "no-uuid",
    named: `: ${field}`,
    bad: [record(type, { ...good, [field]: value })],
    good: [record(type, good)],
  };
}

const policy = { ID: id(), Name: "readers", Rules: "" };

export const loadCases: readonly LoadCase[] = [
  {
    what: "a check that was registered when its node had another spelling",
    rule: "check-node-case",
    named: "node Abc-0 / abc-0",
    bad: [register("abc-0"), register("abc-0", { Check: check("Abc-0") })],
    good: [register("def-0"), register("def-0", { Check: check("def-0") })],
  },
  {
    what: "a check of another node",
    rule: "check-of-other-node",
    named: "check alive of node b-0 at a-0",
    bad: [register("b-0"), register("a-0"), register("a-0", { Check: check("b-0") })],
    good: [register("a-1"), register("a-1", { Check: check("a-1") })],
  },
  {
    what: "a check whose service is gone",
    rule: "check-of-missing-service",
    named: "check a-2/alive of service web",
    bad: [register("a-2"), register("a-2", { Check: check("a-2", { ServiceID: "web" }) })],
    good: [
      register("a-3", { Service: service("web") }),
      register("a-3", { Check: check("a-3", { ServiceID: "Web" }) }),
    ],
  },
  {
    what: "a service of another peer",
    rule: "other-peer",
    named: "service a-4/web",
    bad: [register("a-4", { Service: service("web", { PeerName: "east" }) })],
    good: [register("a-5", { PeerName: "east", Service: service("web", { PeerName: "east" }) })],
    since: [1, 13],
  },
  {
    what: "a second node with the name of one that is alive",
    rule: "node-name-taken",
    named: "node Web-1 / web-1",
    bad: [
      register("Web-1", { ID: id(), Check: check("Web-1", { CheckID: "serfHealth" }) }),
      register("web-1", { ID: id() }),
    ],
    good: [register("web-2", { ID: id() }), register("web-3", { ID: id() })],
  },
  {
    what: "a service whose metadata has a blank in a name",
    rule: "service-meta",
    named: "service a-6/web",
    bad: [register("a-6", { Service: service("web", { Meta: { "two words": "x" } }) })],
    good: [register("a-7", { Service: service("web", { Meta: { "two-words": "x" } }) })],
  },
  {
    what: "a token of before 1.4 that never got an accessor",
    rule: "token-without-accessor",
    named: 'ACL token "Master Token"',
    bad: [token({ AccessorID: "", Description: "Master Token" })],
    good: [token({ Description: "Master Token" })],
  },
  {
    what: "a token that expired before 1970",
    rule: "token-expiry",
    named: "ACL token 5e1f0000-aaaa-2222-3333-444455556666",
    bad: [
      token({
        AccessorID: "5e1f0000-aaaa-2222-3333-444455556666",
        ExpirationTime: goTime("1960-01-01T00:00:00Z"),
      }),
    ],
    good: [token({ ExpirationTime: goTime("2100-01-01T00:00:00Z") })],
  },
  {
    what: "a role that is linked by a name",
    rule: "policy-link",
    named: "ACL role 5e1f0000-bbbb-2222-3333-444455556666",
    bad: [
      record(23, { ID: "5e1f0000-bbbb-2222-3333-444455556666", Name: "r", Policies: [{ ID: "readers" }] }),
    ],
    good: [record(23, { ID: id(), Name: "s", Policies: [{ ID: policy.ID }] })],
  },
  {
    what: "a session whose ID is no UUID",
    rule: "session-id",
    named: "session mine",
    bad: [record(3, { ID: "mine", Node: "a-0" })],
    good: [record(3, { ID: id(), Node: "a-0" })],
  },
  {
    what: "a session that depends on a check without a name",
    rule: "session-check",
    named: "session 5e1f0000-cccc-2222-3333-444455556666",
    bad: [
      record(3, { ID: "5e1f0000-cccc-2222-3333-444455556666", Node: "a-0", Checks: [""], NodeChecks: [""] }),
    ],
    good: [record(3, { ID: id(), Node: "a-0", Checks: ["alive"], NodeChecks: ["alive"] })],
  },
  {
    what: "a template of an unknown type",
    rule: "query-template-type",
    named: "prepared query 5e1f0000-dddd-2222-3333-444455556666",
    bad: [query({ ID: "5e1f0000-dddd-2222-3333-444455556666", ...template("web", { Type: "any" }) })],
    good: [query(template(`web-\${match(1)}-$\${name}`))],
  },
  {
    what: "a template with an open brace",
    rule: "query-template",
    named: "prepared query 5e1f0000-eeee-2222-3333-444455556666",
    bad: [query({ ID: "5e1f0000-eeee-2222-3333-444455556666", ...template(`web-\${match(1)`) })],
    good: [],
  },
  {
    what: "a protocol that is a list",
    rule: "proxy-protocol",
    named: "proxy-defaults global",
    bad: [proxyDefaults(["http"])],
    good: [proxyDefaults("http")],
  },
  {
    what: "a sameness group",
    rule: "sameness-group",
    named: "sameness-group all",
    bad: [configEntry("sameness-group", { Kind: "sameness-group", Name: "all", Members: [] })],
    good: [],
    since: [1, 16],
  },
  {
    what: "a virtual IP as 1.12 wrote it",
    rule: "old-virtual-ip",
    named: "service web",
    bad: [
      record(32, { Service: { Name: "web" }, IP: Buffer.from("00000000000000000000ffff00000003", "hex") }),
    ],
    good: [],
    since: [1, 11],
  },
  {
    what: "a key without a name",
    rule: "no-value",
    named: ": Key",
    bad: [{ type: 2, value: kvsEntry("", Buffer.from("v"), 12) }],
    good: [{ type: 2, value: kvsEntry("a", Buffer.from("v"), 12) }],
  },
  {
    what: "a config entry without a name",
    rule: "no-value",
    named: ": Entry.Name",
    bad: [configEntry("service-defaults", { Kind: "service-defaults", Name: "" })],
    good: [configEntry("service-defaults", { Kind: "service-defaults", Name: "web" })],
  },
  needed("a node", 0, { Node: "a-8", Address: "10.0.0.9" }, "ID", "short"),
  needed("a session", 3, { ID: id(), Node: "a-0" }, "Node", ""),
  needed("a tombstone", 5, { Key: "gone" }, "Key", ""),
  needed("a prepared query", 7, { ID: id() }, "ID", "short"),
  needed("an intention", 12, { ID: id() }, "ID", "short"),
  needed("a CA root", 13, { ID: "72:b9", Name: "Root" }, "ID", ""),
  needed("an index", 16, { Key: "kvs", Value: 8 }, "Key", ""),
  needed("an ACL token", 17, { AccessorID: id(), SecretID: id() }, "SecretID", ""),
  needed("an ACL policy", 19, policy, "Name", ""),
  needed("an ACL role", 23, { ID: id(), Name: "t" }, "ID", "short"),
  needed("an ACL binding rule", 25, { ID: id(), AuthMethod: "jwt" }, "AuthMethod", ""),
  needed("an ACL auth method", 27, { Name: "jwt", Type: "jwt" }, "Name", ""),
];

/** Only this kind has another layer of encoding. */
function proxyDefaults(protocol: MsgpackValue): TestRecord {
  const entry = { Kind: "proxy-defaults", Name: "global", Config: { protocol } };
  return configEntry("proxy-defaults", encodeMsgpack(entry));
}
