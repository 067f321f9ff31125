import { spawn } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { Agent } from "node:https";
import path from "node:path";
import {
  CreateBucketCommand,
  DeleteObjectCommand,
  ListBucketsCommand,
  ListObjectsV2Command,
  ListObjectVersionsCommand,
  PutObjectCommand,
  PutObjectLockConfigurationCommand,
  PutObjectRetentionCommand,
  S3Client,
} from "@aws-sdk/client-s3";
import { reservePorts } from "./free-ports.ts";
import { makeTempFolder, registerChild, removeTempFolder } from "./leftovers.ts";
import { pathOfProgram } from "./programs/find-program.ts";
import { waitFor } from "./wait-for.ts";

export type S3Server = {
  endpoint: string;
  accessKeyId: string;
  secretAccessKey: string;
  /** `lockDays`: the default retention, which locks every new object. */
  createBucket(name: string, options?: { isLocked?: boolean; lockDays?: number }): Promise<void>;
  /** Puts a small object there for each of the names. */
  fill(bucket: string, names: readonly string[]): Promise<void>;
  put(bucket: string, name: string, content: Buffer): Promise<void>;
  /** Deletes the names with this ending without a version, which only hides them in a bucket with versions. */
  hide(bucket: string, ending?: string): Promise<void>;
  /** Deletes the hidden versions, as a lifecycle rule does. */
  expireHidden(bucket: string): Promise<void>;
  /** Every stored version by name, including hidden ones. @throws if the foreign object, which it leaves out, is gone. */
  versions(bucket: string): Promise<string[]>;
  /** Locks all versions until this time. */
  lockAll(bucket: string, until: Date): Promise<void>;
  /** Lets the lock of each version end within a second, by bypassing governance mode. */
  endLocks(bucket: string): Promise<void>;
  stop(): void;
};

/**
 * Whether the environment names a program or a server. Scripts outside this repository import it.
 * @public
 */
export const hasS3 = Boolean(process.env.S3_BIN || process.env.S3_TEST_ENDPOINT);
/** False if `S3_TEST_ENDPOINT` names a running server, which can't be given a certificate or a domain. */
export const hasOwnS3 = !process.env.S3_TEST_ENDPOINT;
/** versitygw gives no temporary keys. */
export const hasTemporaryKeys = async (): Promise<boolean> => isMinio(await pathOfProgram("s3"));

/** Each bucket also has another team's object, which no listing of a prefix may show. */
const foreignObject = "another-team/report.txt";

type Options = {
  /** The server refuses requests that are signed for another one. */
  region?: string;
  /** Buckets are also found by host names of this domain. */
  domain?: string;
  /** For HTTPS with this certificate for 127.0.0.1, signed by `caPem`. */
  tls?: { certPem: string; keyPem: string; caPem: string };
};

/** A server that verifies signatures like real buckets. */
export async function startS3Server({ domain, tls, region }: Options = {}): Promise<S3Server> {
  const named = process.env.S3_TEST_ENDPOINT;
  const program = named ? "" : await pathOfProgram("s3");
  const accessKeyId = process.env.S3_TEST_ACCESS_KEY ?? "snapkeep";
  const secretAccessKey = process.env.S3_TEST_SECRET_KEY ?? "snapkeep-secret-key";
  const folder = makeTempFolder("snapkeep-s3-");
  const block = named ? null : await reservePorts(1);
  const port = block?.ports[0] ?? 0;
  const endpoint = named || `${tls === undefined ? "http" : "https"}://127.0.0.1:${port}`;
  const options = { port, folder, accessKeyId, secretAccessKey, domain, tls, region };
  const child = named ? null : start(program, options);
  const client = new S3Client({
    region: region ?? "us-east-1",
    endpoint,
    forcePathStyle: true,
    credentials: { accessKeyId, secretAccessKey },
    ...(tls === undefined ? {} : { requestHandler: { httpsAgent: new Agent({ ca: tls.caPem }) } }),
  });
  const createBucket: S3Server["createBucket"] = async (Bucket, { isLocked = false, lockDays = 0 } = {}) => {
    await client.send(new CreateBucketCommand({ Bucket, ObjectLockEnabledForBucket: isLocked }));
    await put(Bucket, foreignObject, Buffer.from("x"));
    if (lockDays === 0) return;
    const Rule = { DefaultRetention: { Mode: "GOVERNANCE", Days: lockDays } } as const;
    const ObjectLockConfiguration = { ObjectLockEnabled: "Enabled", Rule } as const;
    await client.send(new PutObjectLockConfigurationCommand({ Bucket, ObjectLockConfiguration }));
  };
  const put: S3Server["put"] = async (Bucket, Key, Body) => {
    await client.send(new PutObjectCommand({ Bucket, Key, Body }));
  };
  const versionsIn = async (Bucket: string) => {
    const { Versions = [] } = await client.send(new ListObjectVersionsCommand({ Bucket }));
    if (!Versions.some(({ Key, IsLatest }) => Key === foreignObject && IsLatest))
      throw new Error(`${foreignObject} isn't Snapkeep's, but was deleted from ${Bucket}.`);
    return Versions.filter(({ Key }) => Key !== foreignObject).map(({ Key = "", VersionId }) => ({
      Key,
      VersionId,
    }));
  };
  const lockVersion = (
    Bucket: string,
    version: { Key: string; VersionId: string | undefined },
    until: Date,
  ) => {
    const Retention = { Mode: "GOVERNANCE" as const, RetainUntilDate: until };
    return client.send(
      new PutObjectRetentionCommand({ Bucket, ...version, Retention, BypassGovernanceRetention: true }),
    );
  };
  await waitFor("the S3 server to answer", async () => {
    await client.send(new ListBucketsCommand());
    return true;
  });
  return {
    endpoint,
    accessKeyId,
    secretAccessKey,
    createBucket,
    async fill(bucket, names) {
      if (named || isMinio(program)) {
        const left = names.values();
        const putRest = async () => {
          for (const name of left) await put(bucket, name, Buffer.from("x"));
        };
        await Promise.all(Array.from({ length: 16 }, putRest));
        return;
      }
      // versitygw stores buckets as folders, and thousands of signed requests would take most of a test's time.
      for (const name of names) {
        const file = path.join(folder, "buckets", bucket, name);
        mkdirSync(path.dirname(file), { recursive: true });
        writeFileSync(file, "x");
      }
    },
    put,
    async hide(Bucket, ending = "") {
      const { Contents = [] } = await client.send(new ListObjectsV2Command({ Bucket }));
      for (const { Key } of Contents)
        if (Key !== foreignObject && Key?.endsWith(ending))
          await client.send(new DeleteObjectCommand({ Bucket, Key }));
    },
    async expireHidden(Bucket) {
      const { Versions = [] } = await client.send(new ListObjectVersionsCommand({ Bucket }));
      for (const { Key, VersionId, IsLatest } of Versions)
        if (!IsLatest)
          await client.send(
            new DeleteObjectCommand({ Bucket, Key, VersionId, BypassGovernanceRetention: true }),
          );
    },
    versions: async (bucket) => (await versionsIn(bucket)).map(({ Key }) => Key),
    async lockAll(bucket, until) {
      for (const version of await versionsIn(bucket)) await lockVersion(bucket, version, until);
    },
    async endLocks(bucket) {
      // The server refuses a date in the past, so a slow request is repeated with a new one.
      for (const version of await versionsIn(bucket))
        await waitFor("a shorter lock", () => lockVersion(bucket, version, new Date(Date.now() + 1_000)));
    },
    stop() {
      client.destroy();
      child?.kill("SIGKILL");
      block?.release();
      removeTempFolder(folder);
    },
  };
}

type Start = { port: number; folder: string; accessKeyId: string; secretAccessKey: string } & {
  [option in keyof Options]: Options[option] | undefined;
};

function isMinio(program: string): boolean {
  return path.basename(program).startsWith("minio");
}

function start(program: string, { port, folder, accessKeyId, secretAccessKey, domain, tls, region }: Start) {
  const address = `127.0.0.1:${port}`;
  const buckets = path.join(folder, "buckets");
  const versions = path.join(folder, "versions");
  mkdirSync(buckets);
  mkdirSync(versions);
  const [certificate, key] = [path.join(folder, "public.crt"), path.join(folder, "private.key")];
  if (tls !== undefined) {
    writeFileSync(certificate, tls.certPem);
    writeFileSync(key, tls.keyPem);
  }
  const { args, env } = isMinio(program)
    ? {
        args: [
          "server",
          "--quiet",
          "--address",
          address,
          ...(tls === undefined ? [] : ["--certs-dir", folder]),
          buckets,
        ],
        env: {
          HOME: folder,
          MINIO_ROOT_USER: accessKeyId,
          MINIO_ROOT_PASSWORD: secretAccessKey,
          MINIO_BROWSER: "off",
          ...(region === undefined ? {} : { MINIO_SITE_REGION: region }),
          ...(domain === undefined ? {} : { MINIO_DOMAIN: domain }),
        },
      }
    : {
        args: [
          "--port",
          address,
          ...(region === undefined ? [] : ["--region", region]),
          ...(tls === undefined ? [] : ["--cert", certificate, "--key", key]),
          ...(domain === undefined ? [] : ["--virtual-domain", domain]),
          "posix",
          "--versioning-dir",
          versions,
          buckets,
        ],
        env: { ROOT_ACCESS_KEY: accessKeyId, ROOT_SECRET_KEY: secretAccessKey },
      };
  const child = spawn(program, args, {
    env: { NODE_ENV: "test", PATH: process.env.PATH, ...env },
    stdio: "ignore",
  });
  registerChild(child);
  return child;
}
