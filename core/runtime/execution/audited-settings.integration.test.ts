import path from "node:path";
import { rootCertificates } from "node:tls";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { afterAll, expect, it } from "vitest";
import { z } from "zod";
import { destinationKinds } from "#core/engine/storage/contract.ts";
import { channelKinds } from "#core/monitoring/channels/contract.ts";
import { formatAuditEdit } from "#core/platform/audit/contract.ts";
import { startClosedServer } from "#testing/faults/closed-server.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { clusterId, type OperationName, startRuntime, systemCaller } from "#testing/runtime.ts";
import { createOperations } from "../operations.ts";

// Changes each field that the schema of a setting has, and looks for it in the audit log.

type Fields = Record<string, unknown>;
type Schema = {
  properties?: Record<string, Schema>;
  anyOf?: Schema[];
  oneOf?: Schema[];
  const?: string;
  enum?: unknown[];
};

const [one, two] = [await startClosedServer(), await startClosedServer()];
const folder = makeTempFolder("snapkeep-audited-");
const snapkeep = await startRuntime({ consulAddress: one.url });
afterAll(async () => {
  await snapkeep.remove();
  for (const server of [one, two]) server.stop();
  removeTempFolder(folder);
});

/** Only the declarations are read, so any service can be missing. */
const missing: never = new Proxy(() => undefined, { get: () => missing }) as never;
const operations = createOperations(missing);
const save = (name: OperationName, input: Fields) =>
  snapkeep.execute(name, input as never, systemCaller) as Promise<{ id?: string }>;

/** The first and the second value of each text. Each secret has `hush` in it. */
const texts: Record<string, readonly [unknown, unknown]> = {
  accessKeyId: ["AKIA1", "AKIA2"],
  account: [`${one.url}/first`, `${two.url}/second`],
  address: [one.url, two.url],
  addresses: [[one.url], [two.url]],
  bucket: ["first", "second"],
  caFile: ["", path.join(folder, "ca.pem")],
  caPem: [rootCertificates[0], rootCertificates[1]],
  clientCertPem: [rootCertificates[0], rootCertificates[1]],
  clientKeyPem: ["-----BEGIN hush1", "-----BEGIN hush2"],
  clusterId: [clusterId, null],
  container: ["first", "second"],
  cron: ["0 3 1 1 *", "0 4 1 1 *"],
  datacenter: [null, "dc2"],
  encryption: ["none", await identityToRecipient(await generateX25519Identity())],
  "config.encryption": ["tls", "starttls"],
  endpoint: [one.url, two.url],
  from: ["a@example.com", "b@example.com"],
  grants: [[{ role: "viewer" }], [{ role: "operator" }]],
  host: ["127.0.0.1", "localhost"],
  httpAuth: ["a:hush1", "a:hush2"],
  key: ["sv=1&sig=hush1", "sv=1&sig=hush2"],
  kmsKeyId: ["", "second"],
  name: ["first", "second"],
  only: [[], ["overdue"]],
  password: ["hush1", "hush2"],
  path: [path.join(folder, "first"), path.join(folder, "second")],
  port: [one.port, two.port],
  prefix: ["first/", "second/"],
  region: ["us-east-1", "eu-west-1"],
  routingKey: ["hush1", "hush2"],
  secret: [`whsec_hush1${"A".repeat(35)}`, `whsec_hush2${"A".repeat(35)}`],
  secretAccessKey: ["hush1", "hush2"],
  service: ["first", "second"],
  sessionToken: ["hush1", "hush2"],
  timeZone: ["UTC", "Europe/Berlin"],
  tlsServerName: ["", "second"],
  to: ["a@example.com", "b@example.com"],
  token: ["hush1", "hush2"],
  url: [`${one.url}/hush1`, `${one.url}/hush2`],
  username: ["hush1", "hush2"],
  watchedFolders: [[], ["config/"]],
  // The other style would put the bucket into the name of the host.
  addressingStyle: ["auto", "path"],
};

/** Lists each field with its path and two values. In a union of settings, it uses the given kind. */
function listSchemaFields(
  schema: Schema & { type?: string },
  kind: string,
  at: string[] = [],
): [string[], unknown, unknown][] {
  const options = schema.anyOf ?? schema.oneOf;
  if (options !== undefined)
    return listSchemaFields(
      options.find((it) => it.properties?.kind?.const === kind) ?? options[0] ?? {},
      kind,
      at,
    );
  if (schema.properties !== undefined)
    return Object.entries(schema.properties).flatMap(([name, inner]) =>
      listSchemaFields(inner, kind, [...at, name]),
    );
  const byType = { boolean: [false, true], integer: [30, 31] }[schema.type ?? ""];
  const [first, second] = texts[at.join(".")] ??
    texts[at.at(-1) ?? ""] ??
    schema.enum ??
    byType ?? [schema.const];
  return [[at, first, second]];
}

function buildInput(values: readonly (readonly [string[], unknown, ...unknown[]])[]): Fields {
  const input: Fields = {};
  for (const [[name = "", inner], value] of values)
    input[name] = inner === undefined ? value : { ...(input[name] as Fields), [inner]: value };
  return input;
}

async function latestEdits() {
  const [entry] = (await snapkeep.execute("audit.list", { actor: "test", limit: 1 })).rows;
  expect(JSON.stringify(entry)).not.toContain("hush");
  return entry?.edits ?? [];
}

const datacenter = { clusterId, datacenter: "dc1" };
const user = async (name: string) => ({
  id: (await save("people.create", { name, grants: [{ role: "viewer" }] })).id,
});
/** The fields that choose the setting, and so aren't changed. */
type Chosen = (first: Fields) => Promise<Fields> | Fields;
const added =
  (name: OperationName): Chosen =>
  async (first) => ({ id: (await save(name, { ...first, id: undefined, placeChanges: undefined })).id });

const settings: (readonly [OperationName, kind: string, Chosen])[] = [
  ["clusters.update", "", added("clusters.create")],
  ["schedules.save", "", () => datacenter],
  ["retention.save", "", () => datacenter],
  ["drills.saveSchedule", "", () => datacenter],
  ["people.setGrants", "", () => user("ann")],
  ["people.setBreakGlass", "", () => user("bob")],
  ...destinationKinds.map(
    (kind) => ["copies.saveDestination", kind, added("copies.saveDestination")] as const,
  ),
  ...channelKinds.map((kind) => ["alerts.saveChannel", kind, added("alerts.saveChannel")] as const),
  ["people.setSignInPolicy", "", () => ({ force: false })],
];

it.each(settings)("the entry of %s %s has each changed field, and no secret", async (name, kind, choose) => {
  const schema = z.toJSONSchema(operations[name].input, { io: "input" }) as Schema;
  // `signIn` and `folders` depend on other fields, so they have their own tests.
  const schemaFields = listSchemaFields(schema, kind).filter(
    ([at]) => !["signIn", "folders"].includes(at.at(-1) ?? ""),
  );
  const chosen = await choose(buildInput(schemaFields));
  // `placeChanges` is another way to enter `config`.
  const fields = schemaFields.filter(
    ([[first = "", inner]]) => !(first in chosen) && first !== "placeChanges" && inner !== "kind",
  );
  await save(name, { ...buildInput(schemaFields), ...chosen });
  const values = [...schemaFields];
  for (const field of fields) {
    const [at, first, second] = field;
    expect(second, `${at.join(".")} needs two values in this test`).toBeDefined();
    values[schemaFields.indexOf(field)] = [at, second, second];
    await save(name, { ...buildInput(values), ...chosen });
    const edits = await latestEdits();
    if (String(first).includes("hush"))
      expect(edits, at.join(".")).toMatchObject([{ field: at.at(-1), before: null, after: "changed" }]);
    else {
      const edit = edits.find((it) => it.field === at.join("."));
      expect(edit?.before, at.join(".")).toEqual(expect.any(String));
      const isPlain = typeof second === "number" || (typeof second === "string" && !second.includes("BEGIN"));
      if (isPlain)
        expect(edit).toMatchObject({ before: String(first ?? "") || "none", after: String(second) });
    }
  }
});

it("the table has every operation that replaces a setting", () => {
  const replacing = Object.values(operations).filter(({ api }) => api?.[0].startsWith("PUT "));
  const tested = settings.map(([name]) => name as string);
  // These only mark a snapshot or a gap.
  const marks = ["snapshots.pin", "snapshots.note", "protection.markNotNeeded"];
  expect(replacing.map(({ name }) => name).filter((name) => ![...tested, ...marks].includes(name))).toEqual(
    [],
  );
});

it("an entry says where a destination is, and that Object Lock was turned off", async () => {
  const config = {
    kind: "s3",
    bucket: "vault",
    endpoint: one.url,
    accessKeyId: "A",
    secretAccessKey: "hush",
  };
  const common = { name: "offsite", enabled: false };
  const { id } = await save("copies.saveDestination", { ...common, config: { ...config, lockDays: 30 } });
  await save("copies.saveDestination", { ...common, id, placeChanges: { lockDays: "0" } });
  expect((await latestEdits()).map(formatAuditEdit)).toEqual(["Object Lock days: 30 → 0"]);
  await save("copies.removeDestination", { id });
  const [entry] = (await snapkeep.execute("audit.list", { actor: "test", limit: 1 })).rows;
  expect(entry?.sentence.map(({ text }) => text).join("")).toBe(
    `test removed the destination offsite (s3://vault/snapkeep/ at 127.0.0.1:${one.port})`,
  );
});

it("an entry says that a channel now has folders", async () => {
  const { id } = await save("alerts.saveChannel", {
    name: "team",
    ...datacenter,
    config: { kind: "slack", url: one.url },
  });
  await save("alerts.saveChannel", { id, folders: ["config/"] });
  expect((await latestEdits()).map(formatAuditEdit).join()).toMatch(/^folders: .* → config\/$/i);
});

it("an entry says that a container now uses the host's identity", async () => {
  // Snapkeep requests no token for this address.
  const config = {
    kind: "azure",
    account: `${one.url}/own`,
    container: "own",
    signIn: "key",
    key: "sig=hush",
  };
  const common = { name: "container", enabled: false };
  const { id } = await save("copies.saveDestination", { ...common, config });
  await save("copies.saveDestination", { ...common, id, placeChanges: { signIn: "identity" } });
  expect((await latestEdits()).map(formatAuditEdit)).toContain("sign in: key → identity");
});
