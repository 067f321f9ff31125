import { mkdirSync } from "node:fs";
import path from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { createTargetPolicy } from "#core/kernel/target-policy.ts";
import { driverConfig } from "#core/engine/storage/contract.ts";
import { createEncryptingDriver, openDriver, type RemovableDriver } from "#core/engine/storage/index.ts";
import { hasAzure, startAzureServer } from "./azure-server.ts";
import { type FaultProxy, startFaultProxy } from "./fault-proxy.ts";
import { makeTempFolder, removeTempFolder } from "./leftovers.ts";
import { hasS3, startS3Server } from "./s3-server.ts";

/**
 * A destination of one kind, with a real server if the kind has one, and variants without encryption or with a missing
 * folder or bucket.
 */
export type DriverFixture = {
  open(signal?: AbortSignal): Promise<RemovableDriver>;
  /** The same without encryption. */
  openBare(): Promise<RemovableDriver>;
  /** With a missing folder, bucket or container. */
  openMissing(): Promise<RemovableDriver>;
  /** A proxy in front of its server, or null. */
  proxy: FaultProxy | null;
  /** Creates small objects directly on the server, which is faster than one request each. */
  fill?: (names: readonly string[]) => Promise<void>;
  stop(): Promise<void>;
};
export type DriverUnderTest = {
  title: string;
  isHere: boolean;
  suffix: string;
  /** How many objects a list must support. */
  objects: number;
  start(): Promise<DriverFixture>;
};
/** One more than a server returns per page. */
export const manyObjects = 1_001;

const targets = createTargetPolicy(true);
const openerOf =
  (config: object) =>
  (signal = new AbortController().signal): Promise<RemovableDriver> =>
    openDriver(driverConfig.parse(config), { targets, signal });

async function startFolder(): Promise<DriverFixture> {
  const folder = makeTempFolder("snapkeep-place-");
  const config = { kind: "folder" as const, path: path.join(folder, "there") };
  mkdirSync(config.path);
  return {
    open: openerOf(config),
    openBare: openerOf(config),
    openMissing: openerOf({ ...config, path: path.join(folder, "missing") }),
    proxy: null,
    stop: async () => removeTempFolder(folder),
  };
}

async function startBucket(isLocked: boolean): Promise<DriverFixture> {
  const s3 = await startS3Server();
  await s3.createBucket("copies", { isLocked });
  const proxy = await startFaultProxy({ target: s3.endpoint });
  const { accessKeyId, secretAccessKey } = s3;
  const prefix = "filled/";
  const config = {
    kind: "s3",
    bucket: "copies",
    prefix,
    endpoint: proxy.address,
    accessKeyId,
    secretAccessKey,
  };
  return {
    open: openerOf(config),
    openBare: openerOf(config),
    openMissing: openerOf({ ...config, bucket: "missing" }),
    proxy,
    fill: (names) =>
      s3.fill(
        "copies",
        names.map((name) => `${prefix}${name}`),
      ),
    async stop() {
      await proxy.stop();
      s3.stop();
    },
  };
}

async function startContainer(): Promise<DriverFixture> {
  const azure = await startAzureServer();
  await azure.createContainer("copies");
  const proxy = await startFaultProxy({ target: new URL(azure.endpoint).origin });
  const account = `${proxy.address}${new URL(azure.endpoint).pathname}`;
  const config = { kind: "azure", account, container: "copies", key: azure.accountKey };
  return {
    open: openerOf(config),
    openBare: openerOf(config),
    openMissing: openerOf({ ...config, container: "missing" }),
    proxy,
    async stop() {
      await proxy.stop();
      azure.stop();
    },
  };
}

/** Adds encryption to any destination. */
async function encrypted(fixture: DriverFixture): Promise<DriverFixture> {
  const identity = await generateX25519Identity();
  const keys = { identities: [identity], recipients: [await identityToRecipient(identity)] };
  return {
    ...fixture,
    open: async (signal) => createEncryptingDriver(await fixture.open(signal), keys),
    openMissing: async () => createEncryptingDriver(await fixture.openMissing(), keys),
  };
}

const plain = { suffix: ".snap", objects: manyObjects };
const inSecret = { suffix: ".age", objects: 3 };
export const driversUnderTest: readonly DriverUnderTest[] = [
  { ...plain, title: "a folder", isHere: true, start: startFolder },
  { ...plain, title: "a bucket", isHere: hasS3, start: () => startBucket(false) },
  { ...plain, title: "a bucket with versions", isHere: hasS3, start: () => startBucket(true) },
  { ...plain, title: "a container of Azure", isHere: hasAzure, start: startContainer },
  { ...inSecret, title: "a sealed folder", isHere: true, start: async () => encrypted(await startFolder()) },
  {
    ...inSecret,
    title: "a sealed bucket",
    isHere: hasS3,
    start: async () => encrypted(await startBucket(true)),
  },
  {
    ...inSecret,
    title: "a sealed container of Azure",
    isHere: hasAzure,
    start: async () => encrypted(await startContainer()),
  },
];
