import { createHash, randomBytes } from "node:crypto";
import { Readable } from "node:stream";
import {
  GetObjectCommand,
  HeadObjectCommand,
  ListMultipartUploadsCommand,
  S3Client,
} from "@aws-sdk/client-s3";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { putInParts } from "./put-in-parts.ts";

/** The minimum that buckets accept. */
const partBytes = 5 * 1024 * 1024;
const hashOf = (bytes: Buffer) => createHash("sha256").update(bytes).digest("hex");

describe("an object in parts", () => {
  let s3: S3Server;
  let proxy: FaultProxy;
  let client: S3Client;
  beforeAll(async () => {
    s3 = await startS3Server();
    await s3.createBucket("open");
    await s3.createBucket("locked", { isLocked: true });
    const { endpoint, accessKeyId, secretAccessKey } = s3;
    proxy = await startFaultProxy({ target: endpoint });
    client = new S3Client({
      region: "us-east-1",
      endpoint: proxy.address,
      forcePathStyle: true,
      credentials: { accessKeyId, secretAccessKey },
      requestChecksumCalculation: "WHEN_REQUIRED",
    });
  });
  beforeEach(() => proxy.clear());
  afterAll(async () => {
    client?.destroy();
    await proxy?.stop();
    s3?.stop();
  });

  function* chunks(bytes: Buffer): Generator<Buffer> {
    for (let at = 0; at < bytes.length; at += 300_000) yield bytes.subarray(at, at + 300_000);
  }
  const put = (Key: string, source: Readable, signal = new AbortController().signal) =>
    putInParts(client, { Bucket: "open", Key }, source, { partBytes, signal });
  const read = async (Bucket: string, Key: string) => {
    const { Body } = await client.send(new GetObjectCommand({ Bucket, Key }));
    return hashOf(Buffer.from((await Body?.transformToByteArray()) ?? []));
  };
  const expectNothing = async (Key: string) => {
    await expect(client.send(new HeadObjectCommand({ Bucket: "open", Key }))).rejects.toThrow();
    const { Uploads = [] } = await client.send(new ListMultipartUploadsCommand({ Bucket: "open" }));
    expect(Uploads).toEqual([]);
  };

  it.each([0, 1, partBytes - 1, partBytes, partBytes + 1, 3 * partBytes, 6 * partBytes + 7])(
    "of %i bytes is stored unchanged",
    async (size) => {
      const bytes = randomBytes(size);
      await put(`of-${size}`, Readable.from(chunks(bytes)));
      expect(await read("open", `of-${size}`)).toBe(hashOf(bytes));
    },
  );

  it("can be locked, which needs a checksum for each part", async () => {
    const bytes = randomBytes(2 * partBytes + 9);
    const lock = {
      ObjectLockMode: "GOVERNANCE" as const,
      ObjectLockRetainUntilDate: new Date(Date.now() + 60_000),
      ChecksumAlgorithm: "CRC32" as const,
    };
    const signal = new AbortController().signal;
    const object = { Bucket: "locked", Key: "kept", ...lock };
    await putInParts(client, object, Readable.from(chunks(bytes)), { partBytes, signal });
    expect(await read("locked", "kept")).toBe(hashOf(bytes));
    const found = await client.send(new HeadObjectCommand({ Bucket: "locked", Key: "kept" }));
    expect(found.ObjectLockMode).toBe("GOVERNANCE");
  });

  it.each([
    ["refused before it was read", { kind: "answer-at-once", status: 503, text: "" }],
    ["cut off in the middle", { kind: "cut-request", when: { afterBytes: 1_000_000 } }],
    ["stored, and nobody heard of it", { kind: "cut-request", when: "after-body" }],
  ] as const)("is stored unchanged if a part is %s and sent again", async (how, fault) => {
    const bytes = randomBytes(7 * partBytes + 1);
    for (const path of [/partNumber=2&/, /partNumber=3&/, /partNumber=5&/])
      await proxy.use(fault, { path, times: 1 });
    await put(how, Readable.from(chunks(bytes)));
    expect(proxy.requests.filter(({ faults }) => faults.length > 0)).toHaveLength(3);
    expect(await read("open", how)).toBe(hashOf(bytes));
  });

  it("leaves no object and no part if the bucket refuses a part", async () => {
    const text = "<Error><Code>AccessDenied</Code></Error>";
    await proxy.use({ kind: "answer-at-once", status: 403, text }, { path: /partNumber=2&/ });
    const source = Readable.from(chunks(randomBytes(9 * partBytes)));
    await expect(put("refused", source)).rejects.toThrow(expect.objectContaining({ name: "AccessDenied" }));
    await expectNothing("refused");
  });

  it("leaves no object and no part if its source fails", async () => {
    async function* failing(): AsyncGenerator<Buffer> {
      yield* chunks(randomBytes(3 * partBytes));
      throw new Error("the disk is gone");
    }
    await expect(put("failed", Readable.from(failing()))).rejects.toThrow("the disk is gone");
    await expectNothing("failed");
  });

  it("leaves no part if it is cancelled while the source sends no data", async () => {
    const stopping = new AbortController();
    async function* standing(): AsyncGenerator<Buffer> {
      yield* chunks(randomBytes(3 * partBytes));
      setImmediate(() => stopping.abort());
      await new Promise((resolve) => setTimeout(resolve, 500));
      yield Buffer.alloc(1);
    }
    await expect(put("stopped", Readable.from(standing()), stopping.signal)).rejects.toThrow();
    await expectNothing("stopped");
  });
});
