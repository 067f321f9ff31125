import { createReadStream } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { inspectArchive } from "../inspect/inspect-archive.ts";
import { compareArchives } from "./compare-archives.ts";
import type { CompareSummary, Difference } from "./contract.ts";

const folder = join(import.meta.dirname, "../../../../testing/consul-snapshots");
const open = (name: string) => createReadStream(join(folder, `${name}.snap`));

type Told = { names: string[]; byConsul: string[]; summary: CompareSummary | null };

/** Separates users' changes from those made by Consul, each with its explanation. */
async function compare(a: string, b: string): Promise<Told> {
  const told: Difference[] = [];
  const onDifference = (difference: Difference) => void told.push(difference);
  const result = await compareArchives(open(a), open(b), { onDifference });
  expect(result.reports.map(({ findings }) => findings)).toEqual([[], []]);
  const nameOf = (one: Difference) =>
    `${one.change} ${one.kind} ${one.kind === "kv" ? Buffer.from(one.key) : one.identity}`;
  const reasonOf = (one: Difference) => (one.kind === "kv" ? undefined : one.byConsul);
  return {
    names: told.filter((one) => reasonOf(one) === undefined).map(nameOf),
    byConsul: told.flatMap((one) => {
      const reason = reasonOf(one);
      return reason === undefined ? [] : [`${nameOf(one)}: ${reason.text}`];
    }),
    summary: result.summary,
  };
}

describe("comparing two snapshots of Consul 1.21", () => {
  it("a restart causes no differences", async () => {
    const { names, byConsul, summary } = await compare("1.21/restart-before", "1.21/restart-after");
    expect([names, byConsul, summary?.identical]).toEqual([[], [], true]);
  });

  it("a restore shows the manual virtual IP that Consul loses", async () => {
    const { names, byConsul, summary } = await compare("1.21/diff-before", "1.21/restored");
    expect(names).toEqual([]);
    expect(byConsul).toEqual([
      "changed service-virtual-ip web: Consul 1.21.4 drops manual virtual IPs in every restore.",
    ]);
    expect(summary?.total).toMatchObject({ changed: 1, lost: 1, migrated: 0 });
  });

  it("exactly the written records differ", async () => {
    const { names, byConsul } = await compare("1.21/diff-before", "1.21/diff-after");
    expect(byConsul).toEqual([]);
    expect(names).toEqual([
      "changed kv app/flags",
      "removed kv app/json",
      "added kv app/new",
      "changed kv app/plain",
      "added node ext-9",
      "changed service ext-1/web-1",
      "removed service ext-2/db-2",
      "added session 24e6ec31-dbaf-8c62-aac4-2dbd5f66cabc",
      "removed acl-token 7c49a94f-a721-830d-7f22-85312d27e386",
      "added acl-policy 301e68ea-7e63-2e6e-6c28-0b6db046cde2",
      "changed acl-policy be789c6a-e8b0-8203-94d4-a37fb8f00b29",
      "changed acl-role 1fb62b90-9bb8-f6cd-d9eb-5555bb68a1fc",
      "removed acl-binding-rule f86fb78f-ab03-0c74-c8a7-9ad39e60ea4a",
      "changed acl-auth-method jwt",
      "added config-entry service-defaults/brandnew",
      "removed config-entry service-defaults/v2",
      "changed config-entry service-defaults/web",
      "removed config-entry service-intentions/v1",
      "added config-entry service-intentions/v2",
      "removed prepared-query cf73faa4-84a9-fc3a-87c2-355ec73509f8",
      "changed autopilot autopilot",
      "added service-virtual-ip brandnew",
      "changed service-virtual-ip v2",
    ]);
  });
});

it("a restore of 2.1 into an empty server shows its node, the token that had expired, and the manual virtual IP", async () => {
  const { names, byConsul } = await compare("2.1/full", "2.1/restored");
  expect(names).toEqual(["added node srv-z2.1", "removed acl-token 45288018-681c-4208-e71d-ccad11fa6d39"]);
  expect(byConsul).toHaveLength(1);
  expect(byConsul[0]).toMatch(/^changed service-virtual-ip web: .* drops manual virtual IPs/);
});

describe("an upgrade from 1.8.7 to 1.21", () => {
  let told: Told;
  beforeAll(async () => {
    told = await compare("1.8.7/full", "1.21/restored-from-1.8.7");
  });

  it("attributes only the new server and the expired token to users", () => {
    expect(told.names).toEqual([
      "added node srv-z1.21",
      "removed acl-token 143a1d08-8a85-7bde-06e3-25e1151abbc4",
    ]);
  });

  it("lists Consul's migrations, by version", () => {
    expect(told.byConsul.every((line) => line.includes(": Migrated by Consul 1.21.4: "))).toBe(true);
    expect(told.byConsul.map((line) => line.split(": Migrated")[0])).toEqual([
      "changed acl-token e6a96649-b22a-c299-14a7-aad1874199c1",
      "changed acl-policy 00000000-0000-0000-0000-000000000001",
      "added acl-policy 00000000-0000-0000-0000-000000000002",
      "added config-entry service-intentions/legacy-dst",
      "removed intention bb9a84f5-d3e1-e66f-dacd-0e8458dc51bf",
      "changed ca-root 63:22:61:5e:7f:fc:85:84:7c:45:c5:0f:21:bc:49:47:ae:05:85:f7",
      expect.stringMatching(/^removed ca-provider-state 07:80:/),
      expect.stringMatching(/^added ca-provider-state fb:50:/),
      "added service-virtual-ip legacy-dst",
      "added system-metadata intention-format",
      "added system-metadata virtual-ips",
      "added system-metadata virtual-ips-term-gateway",
    ]);
    expect(told.summary?.total).toMatchObject({ migrated: 12, lost: 0 });
  });
});

it("a downgrade from 2.1 to 1.21 lists the unsupported records", async () => {
  const { names, byConsul } = await compare("2.1/multiport", "1.21/restored-from-2.1-multiport");
  expect(names).toEqual(["added node srv-z1.21"]);
  expect(byConsul).toEqual([
    "changed service ext-1/multi-1: Consul 1.21.4 doesn't support Ports.",
    "changed acl-token a2426282-eec4-276a-ca79-3591c4acc9b0: Consul 1.21.4 doesn't support Name.",
    "changed acl-auth-method jwt: Consul 1.21.4 doesn't support TokenNameFormat.",
    "changed config-entry service-defaults/hdr: Consul 1.21.4 doesn't support MaxRequestHeadersKB.",
  ]);
});

it("the record types 43 to 45 have their names", async () => {
  const { inspection } = await inspectArchive(open("2.1/types-43-44-45"));
  expect(inspection.types.map(({ type, name }) => `${type} ${name}`).sort()).toEqual([
    "43 UpdateManualVirtualIPRequestType",
    "44 Census",
    "45 FeatureGate",
  ]);
});
