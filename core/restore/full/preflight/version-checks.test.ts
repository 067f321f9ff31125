import { describe, expect, it } from "vitest";
import { openContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { Inspection, RecordFields } from "#core/engine/archive/contract.ts";
import { createTestIndexSource, createTestRecord, makeIndex } from "#testing/data/contents-index.ts";
import { checkConsulEdition, checkConsulVersion, type VersionQuestion } from "./version-checks.ts";

type Wanted = {
  from: string | null;
  into: string;
  types?: readonly number[];
  kinds?: readonly string[];
  edition?: Inspection["edition"];
  records?: Parameters<typeof makeIndex>[0];
};

async function look({ from, into, types = [0], kinds = [], edition = "community", records = [] }: Wanted) {
  const facts = {
    types: types.map((type) => ({ type, name: `Unknown(${type})`, count: 1, bytes: 1 })),
    configKinds: kinds,
    inspection: { edition } as Inspection,
  } satisfies VersionQuestion["facts"];
  const index = await openContentsIndex(createTestIndexSource(makeIndex(records)));
  const question = {
    facts,
    index,
    snapshotVersion: from,
    targetVersion: into.replace("+ent", ""),
    serverBuild: into,
  };
  return { edition: checkConsulEdition(question), version: await checkConsulVersion(question) };
}

const service = (id: string, more: RecordFields) =>
  createTestRecord("service", `n/${id}`, { Node: "n", Service: { ID: id, ...more } });

describe("unknown versions", () => {
  it("never block if Consul restores its own snapshot or an older one", async () => {
    for (const from of ["2.3.0", "2.2.0"]) {
      const { version } = await look({ from, into: "2.3.0", types: [0, 50], kinds: ["brand-new"] });
      expect(version).toMatchObject({ result: "warning", reason: "unheard of" });
      expect(version?.detail).toMatch(/Unknown\(50\) \(type 50, 1\), config entries of the kind brand-new/);
    }
    expect((await look({ from: "1.21.4", into: "1.21.4", types: [45] })).version?.result).toBe("warning");
  });

  it("block if the target is older, or if the archive was read completely and its version is unknown", async () => {
    expect((await look({ from: "2.4.0", into: "2.3.0", types: [50] })).version?.result).toBe("block");
    expect((await look({ from: null, into: "1.8.7", types: [50] })).version?.result).toBe("block");
    expect((await look({ from: null, into: "2.3.0", types: [50] })).version?.result).toBe("warning");
  });
});

describe("records that the target is known not to load", () => {
  it("block both an upgrade and a downgrade", async () => {
    expect((await look({ from: "1.3.1", into: "1.15.0", types: [0, 4] })).version?.result).toBe("block");
    expect((await look({ from: "1.3.1", into: "1.14.7", types: [0, 4] })).version?.result).toBe("warning");
    const certificate = { from: "1.19.2", kinds: ["file-system-certificate"] };
    expect((await look({ ...certificate, into: "1.18.2" })).version?.result).toBe("block");
  });
});

describe("a downgrade", () => {
  it("names the services that are left without a port, and the fields that go", async () => {
    const records = [
      service("multi-1", { Port: 0, Ports: [{ Name: "http", Port: 80, Default: true }] }),
      service("plain-1", { Port: 80, Ports: null, Proxy: { EnvoyExtensions: [] } }),
      createTestRecord("config-entry", "service-intentions/web", {
        Kind: "service-intentions",
        Entry: { Sources: [{ Permissions: [{ HTTP: { Header: [{ Name: "x", Contains: "y" }] } }] }] },
      }),
      createTestRecord("config-entry", "service-resolver/web", {
        Kind: "service-resolver",
        Entry: { Failover: { "*": { Targets: [{ Peer: "east" }] } }, LoadBalancer: { Policy: "" } },
      }),
    ];
    const { version } = await look({ from: "2.1.0", into: "1.20.0", records });
    expect(version?.detail).toMatch(/1 service with several ports loses them all \(multi-1 on n\)/);
    expect(version?.detail).toMatch(
      /drops these fields: config-entry service-intentions\.Sources\.Permissions\.HTTP\.Header\.Contains\.$/,
    );
    const { version: older } = await look({ from: "2.1.0", into: "1.13.0", records });
    expect(older?.detail).toMatch(/service-resolver\.Failover\.Targets/);
    expect((await look({ from: "2.1.0", into: "1.22.0", records })).version?.detail).not.toMatch(/several/);
  });
});

describe("an upgrade over 1.15", () => {
  it("counts the tokens that lose their permissions because they only have rules from before 1.4", async () => {
    const records = [
      createTestRecord("acl-token", "old", { AccessorID: "old", Rules: 'key "" { policy = "read" }' }),
      createTestRecord("acl-token", "both", {
        AccessorID: "both",
        Type: "management",
        Policies: [{ ID: "1" }],
      }),
    ];
    expect((await look({ from: "1.8.7", into: "1.21.4", records })).version?.detail).toMatch(
      /1 token from before Consul 1\.4 loses its permissions/,
    );
    expect((await look({ from: "1.8.7", into: "1.14.7", records })).version?.detail).not.toMatch(/1\.4/);
  });
});

describe("records of Enterprise in a community target", () => {
  const enterprise = { from: "1.18.2+ent", types: [0, 65], edition: "enterprise" } as const;

  it("can be accepted where its servers can leave them out", async () => {
    expect((await look({ ...enterprise, into: "1.18.2" })).edition).toMatchObject({
      result: "warning",
      accept: "Every server of the target was started with CONSUL_ENTERPRISE_DOWNGRADE_TO_CE=true",
    });
  });

  it("block if they can't be loaded: before 1.18.2, and for config entries of Enterprise", async () => {
    expect((await look({ ...enterprise, into: "1.18.1" })).edition?.result).toBe("block");
    const limits = { ...enterprise, kinds: ["control-plane-request-limit"] };
    expect((await look({ ...limits, into: "1.21.4" })).edition?.result).toBe("block");
    const own = await look({ ...limits, into: "1.21.4+ent" });
    expect([own.edition?.result, own.version?.result]).toEqual(["pass", "warning"]);
  });
});

it("a downgrade from 2.1 names its new fields, and that an inverted header match is reversed", async () => {
  const entry = (Kind: string, Entry: RecordFields) =>
    createTestRecord("config-entry", `${Kind}/x`, { Kind, Entry });
  const records = [
    service("model", { AI: { Role: "model" } }),
    entry("api-gateway", { ExtAuthz: { Enabled: true } }),
    entry("http-route", {
      Rules: [{ Matches: [{ Headers: [{ Invert: true }] }], Filters: { ExtProc: [{ Name: "x" }] } }],
    }),
    entry("mesh", { TLS: { Incoming: { ECDHCurves: ["X25519"] } } }),
    entry("terminating-gateway", { CredentialInjection: { UDSPath: "/run/x" } }),
  ];
  const { version } = await look({ from: "2.1.0", into: "2.0.0", records });
  for (const field of [
    "Service.AI",
    "ExtAuthz",
    "ExtProc",
    "Headers.Invert",
    "ECDHCurves",
    "CredentialInjection",
  ])
    expect(version?.detail).toContain(field);
  expect(version?.detail).toContain("Inverted header matches of HTTP routes turn into their opposite");
  expect((await look({ from: "2.1.0", into: "2.1.0", kinds: ["inference-gateway"] })).edition?.result).toBe(
    "block",
  );
});
