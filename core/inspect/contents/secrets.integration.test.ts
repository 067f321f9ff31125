import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Caller } from "#core/kernel/operations/operation.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import {
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  partialRestoreWords,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { administrator, clusterId, userWith } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

const file = (password: string): string => `timeout: 5\npassword: ${password}\n`;
const toKeyId = (key: string): string => Buffer.from(key).toString("base64url");
const viewer = userWith("viewer");
const unconfirmed: Caller = { ...administrator, lacks: "recent" };

let fixture: PartialRestoreFixture;
let snapshotId: string;
let comparisonId: string;
let planId: string;

type Target = PartialRestoreFixture["target"];

async function writeSecrets(target: Target, secret: string): Promise<void> {
  await writeKey(target, "app/data", file(secret));
  await writeKey(target, "app/plain", secret.slice(-1));
  const Config = { sink: `https://logs.invalid/?token=${secret}`, mode: "opaque" };
  await callConsul(target, "PUT", "/v1/config", { Kind: "proxy-defaults", Name: "global", Config });
  await callConsul(target, "PUT", "/v1/catalog/register", {
    Node: "web-1",
    Address: "192.0.2.10",
    NodeMeta: { bmc: `password=${secret}`, place: "rack 7" },
    Service: {
      Service: "shop",
      Tags: ["public", `X-Api-Key=${secret}`],
      Meta: { db: `db?password=${secret}`, other: "an unnamed value" },
    },
    Check: {
      CheckID: "up",
      Name: "up",
      Output: "redis-cli -a unnamed",
      Definition: { HTTP: `http://web.invalid/up?token=${secret}` },
    },
  });
}

beforeAll(async () => {
  fixture = await openPartialRestoreFixture((target) => writeSecrets(target, "hunter2"));
  const { execute, take } = fixture.snapkeep();
  snapshotId = (await take()).id;
  await writeSecrets(fixture.target, "hunter3");
  const sides = { a: { snapshotId }, b: { clusterId, datacenter: "dc1" } };
  comparisonId = (await execute("comparisons.start", sides)).id;
  await waitFor(
    "the comparison",
    async () => (await execute("comparisons.get", { id: comparisonId })).summary,
  );
  const selections = [
    { prefix: "app/" },
    { kind: "config-entry" as const, identity: "proxy-defaults/global" },
  ];
  planId = (await partialRestoreWords(fixture.snapkeep, snapshotId).plan(selections)).id;
});
afterAll(() => fixture?.close());

const valueReaders = {
  "a snapshot": async (key: string, masked: boolean, caller: Caller) =>
    (await fixture.snapkeep().execute("contents.value", { id: snapshotId, key, masked }, caller)).value,
  "a comparison": async (key: string, masked: boolean, caller: Caller) =>
    (
      await fixture
        .snapkeep()
        .execute("comparisons.value", { id: comparisonId, keyId: toKeyId(key), masked }, caller)
    ).before?.value,
  "a plan": async (key: string, masked: boolean, caller: Caller) =>
    (
      await fixture
        .snapkeep()
        .execute("recoveries.value", { id: planId, item: `kv:${toKeyId(key)}`, masked }, caller)
    ).after?.value,
};

async function listReadOutcomes(): Promise<string[]> {
  const { rows } = await fixture.snapkeep().execute("audit.list", { action: "snapshot.values" });
  return rows.map(({ outcome }) => outcome);
}

describe.each(Object.entries(valueReaders))("a file with a password in %s", (_, read) => {
  it("is exact without the input", async () => {
    const base64 = Buffer.from(file("hunter2")).toString("base64");
    expect(await read("app/data", false, administrator)).toEqual({
      state: "open",
      base64,
      isCut: false,
      isNil: false,
      form: "text",
    });
  });

  it("is masked with it, needs no confirmation then, and is audited", async () => {
    const before = await listReadOutcomes();
    const value = await read("app/data", true, unconfirmed);
    expect(value).toMatchObject({
      state: "masked",
      maskedBase64: Buffer.from(file("••••••••")).toString("base64"),
    });
    expect(value).not.toHaveProperty("base64");
    expect(await listReadOutcomes()).toEqual(["ok", ...before]);
  });

  it("is only exact after the confirmation that the sign-in policy asks for", async () => {
    await expect(read("app/data", false, unconfirmed)).rejects.toMatchObject({
      code: "confirmation_required",
    });
    expect((await listReadOutcomes())[0]).toBe("denied");
    expect(await read("app/plain", false, unconfirmed)).toMatchObject({ state: "open" });
  });
});

describe.each([
  ["a restorer's script", userWith("restorer"), false, true],
  ["a restorer's page", userWith("restorer"), true, false],
  ["a viewer", viewer, false, false],
  [
    "a restorer of another datacenter",
    {
      ...viewer,
      grants: [...viewer.grants, ...userWith("restorer", { clusterId, datacenter: "dc2" }).grants],
    },
    false,
    false,
  ],
])("for %s", (_, caller, masked, isShown) => {
  it.each(["node", "service", "check"] as const)(
    `the secret in a %s is ${isShown ? "shown" : "redacted"}`,
    async (kind) => {
      const { execute } = fixture.snapkeep();
      const list = async (text: string) =>
        (await execute("contents.records", { id: snapshotId, kind, text, masked }, caller)).rows;
      const [row] = await list("web-1");
      expect(JSON.stringify(row).includes("hunter2")).toBe(isShown);
      expect(await list("hunter2")).toHaveLength(isShown ? 1 : 0);
      const input = { id: comparisonId, kind, identity: row?.identity ?? "", masked };
      const changes = JSON.stringify(await execute("comparisons.record", input, caller));
      expect([changes.includes("hunter"), changes.includes("fingerprint")]).toEqual([isShown, !isShown]);
    },
  );
});

it.each([
  ["service", "public"],
  ["service", "an unnamed value"],
  ["node", "rack 7"],
  ["check", "redis-cli -a"],
  ["config-entry", "opaque"],
] as const)(
  "only a role that can read values sees or finds the free text of a %s: %s",
  async (kind, text) => {
    const list = async (caller: typeof viewer | undefined, filter: string) =>
      (
        await fixture
          .snapkeep()
          .execute("contents.records", { id: snapshotId, kind, text: filter, masked: true }, caller)
      ).rows;
    expect(JSON.stringify(await list(undefined, text))).toContain(text);
    expect(await list(viewer, text)).toEqual([]);
    const rows = await list(viewer, "");
    expect([rows.length > 0, JSON.stringify(rows).includes(text)]).toEqual([true, false]);
  },
);

it("a plan redacts a field for a page, and restores the true values", async () => {
  const readFields = async (masked: boolean) =>
    JSON.stringify(
      await fixture
        .snapkeep()
        .execute("recoveries.value", { id: planId, item: "config-entry:proxy-defaults/global", masked }),
    );
  expect(await readFields(false)).toContain("hunter2");
  expect(await readFields(true)).not.toContain("hunter");
  await fixture.apply(planId);
  expect(await readKey(fixture.target, "app/data")).toBe(file("hunter2"));
  expect(
    JSON.stringify(await callConsul(fixture.target, "GET", "/v1/config/proxy-defaults/global")),
  ).toContain("token=hunter2");
});
