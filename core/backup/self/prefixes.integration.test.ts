import path from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { runInProcess } from "#testing/command-in-process.ts";
import { noteSecret } from "#testing/evidence.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { isSoaking } from "#testing/seed.ts";
import { type AzureServer, startAzureServer } from "#testing/servers/azure-server.ts";
import { splitCommand } from "#testing/shell-words.ts";
import { openTestDatabase } from "#testing/test-records.ts";

const secret = { SNAPKEEP_SECRET: noteSecret("a-secret-that-lies-elsewhere-0123456789") };
const folder = makeTempFolder("snapkeep-prefixes-");
let s3: S3Server;
let azure: AzureServer;
beforeAll(async () => {
  [s3, azure] = await Promise.all([startS3Server(), startAzureServer()]);
});
afterAll(() => {
  s3?.stop();
  azure?.stop();
  removeTempFolder(folder);
});

let count = 0;
/** Creates a bucket or container. `env` has what its own programs need, and replaces the developer's variables. */
const services = {
  async s3() {
    const { endpoint, accessKeyId, secretAccessKey } = s3;
    const bucket = `prefixes-${++count}`;
    await s3.createBucket(bucket);
    const env = {
      AWS_ENDPOINT_URL_S3: endpoint,
      AWS_ACCESS_KEY_ID: accessKeyId,
      AWS_SECRET_ACCESS_KEY: secretAccessKey,
      AWS_SESSION_TOKEN: "",
      AWS_PROFILE: "",
      AWS_CA_BUNDLE: "",
      AWS_REGION: "us-east-1",
    };
    return { config: { kind: "s3", bucket, endpoint, accessKeyId, secretAccessKey } as const, env };
  },
  async azure() {
    const { endpoint, accountKey } = azure;
    const container = `prefixes-${++count}`;
    await azure.createContainer(container);
    const env = {
      AZURE_STORAGE_SERVICE_ENDPOINT: endpoint,
      AZURE_STORAGE_KEY: accountKey,
      AZURE_STORAGE_CONNECTION_STRING: "",
    };
    return { config: { kind: "azure", account: endpoint, container, key: accountKey } as const, env };
  },
};
type Service = Awaited<ReturnType<(typeof services)[keyof typeof services]>>;

/** Saves a destination for each prefix, backs up to them, and loses the host. @returns what the console showed last. */
async function loseHost(
  destinations: readonly { service: Service; prefix: string }[],
): Promise<Destination[]> {
  const snapkeep = await startRuntime({ consulAddress: "", env: secret });
  try {
    const ids: string[] = [];
    for (const { service, prefix } of destinations) {
      const input = {
        encryption: "none",
        name: `destination ${++count}`,
        config: { ...service.config, prefix },
      };
      ids.push((await snapkeep.execute("copies.saveDestination", input)).id);
    }
    await snapkeep.runtime.copy();
    await snapkeep.runtime.backUp();
    const shown = (await snapkeep.execute("copies.destinations", {})).destinations;
    return ids.map((id) => shown.find((destination) => destination.id === id) ?? expect.unreachable());
  } finally {
    await snapkeep.remove();
  }
}

/** @returns the IDs of the destinations in the restored database. */
async function restore(args: string[], env: Record<string, string>): Promise<string[]> {
  const dataFolder = path.join(folder, `data-${++count}`);
  expect(await runInProcess(dataFolder, args, { ...secret, ...env })).toMatchObject({ code: 0, errors: "" });
  const database = await openTestDatabase(dataFolder);
  const rows = await database.prisma.destination.findMany().finally(() => database.close());
  removeTempFolder(dataFolder);
  return rows.map(({ id }) => id);
}

const fromAddress = ({ location }: Destination, { env }: Service) =>
  restore(["backup", "--restore", location?.address ?? ""], env);

function byCommand({ location }: Destination, service: Service) {
  const { env, args } = splitCommand(location?.restoreCommand ?? "");
  return restore(args, { ...service.env, ...env });
}

const pieces = [
  "consul",
  "snapkeep",
  "Prod",
  "/",
  "/",
  "-",
  ".",
  "./",
  " ",
  "ü",
  "%20",
  "+",
  "#",
  "?",
  "&",
  "'",
  "\\",
];
const prefixes = fc.array(fc.constantFrom(...pieces), { maxLength: 5 }).map((parts) => parts.join(""));

/** One host has a bucket and a container for each prefix, because its start takes most of the time. */
async function expectRestored(typed: readonly string[]): Promise<Destination[]> {
  const saved: { service: Service; prefix: string }[] = [];
  for (const prefix of typed)
    saved.push({ service: await services.s3(), prefix }, { service: await services.azure(), prefix });
  const shown = await loseHost(saved);
  for (const [at, { service, prefix }] of saved.entries()) {
    const destination = shown[at] ?? expect.unreachable();
    const { id, placeFields, backup, fault, location } = destination;
    expect(placeFields.prefix).toBe(prefix.trim());
    // A service can refuse names, as MinIO does those with "//". The console has to say so.
    if (!backup?.lastAt) expect(backup?.fault ?? fault, location?.address).toEqual(expect.any(String));
    else expect(await fromAddress(destination, service)).toContain(id);
  }
  return shown;
}

it("these prefixes get a backup, which is restored from the shown address", async () => {
  const shown = await expectRestored(["consul", "", "/consul", "."]);
  expect(shown.filter(({ backup }) => !backup?.lastAt)).toEqual([]);
});

it("with any prefix, a database that the console shows as backed up is restored from the shown address", async () => {
  await fc.assert(
    fc.property(fc.array(prefixes, { minLength: 1, maxLength: 6, size: "max" }), async (typed) => {
      await expectRestored(typed);
    }),
    { numRuns: 3, examples: [[["./a\\b"]]], endOnFailure: !isSoaking },
  );
});

it("if an address can mean two installations, it means the folder, and the command means its own", async () => {
  const service = await services.s3();
  const [inFolder = expect.unreachable()] = await loseHost([{ service, prefix: "snapkeep/" }]);
  const [inRoot = expect.unreachable()] = await loseHost([{ service, prefix: "" }]);
  expect(await fromAddress(inRoot, service)).toEqual([inFolder.id]);
  expect(await byCommand(inRoot, service)).toEqual([inRoot.id]);
});
