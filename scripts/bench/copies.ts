// Copies the same file to the same bucket with Snapkeep, with encryption, and with rclone, in turns.
import { execFileSync } from "node:child_process";
import { randomFillSync } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { driverConfig } from "#core/engine/storage/contract.ts";
import { createEncryptingDriver, encryptedSuffix, openDriver } from "#core/engine/storage/index.ts";
import { createTargetPolicy } from "#core/kernel/target-policy.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startS3Server } from "#testing/s3-server.ts";

const runs = Number(process.argv[2]);
const megabytes = Number(process.argv[3]);
const bucket = "bench";

function* noise(): Generator<Buffer> {
  for (let at = 0; at < megabytes; at += 1) yield randomFillSync(Buffer.allocUnsafe(1_000_000));
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  execFileSync("sync");
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

const folder = makeTempFolder("snapkeep-bench-");
const file = path.join(folder, "archive.snap");
await pipeline(Readable.from(noise()), createWriteStream(file));
const s3 = await startS3Server();
await s3.createBucket(bucket);
const { endpoint, accessKeyId, secretAccessKey } = s3;
const driver = await openDriver(
  driverConfig.parse({ kind: "s3", bucket, endpoint, accessKeyId, secretAccessKey }),
  { targets: createTargetPolicy(true), signal: new AbortController().signal },
);
const identity = await generateX25519Identity();
const keys = { recipients: [await identityToRecipient(identity)], identities: [identity] };
const encrypted = createEncryptingDriver(driver, keys);
const put = (to: typeof driver, name: string) =>
  to.put(name, createReadStream(file, { highWaterMark: 1024 * 1024 }), { bytes: megabytes * 1_000_000 });
const rclone = async (name: string) =>
  execFileSync(
    "rclone",
    [
      "copyto",
      file,
      `:s3:${bucket}/${name}`,
      "--s3-provider",
      "Other",
      "--s3-no-check-bucket",
      "--s3-chunk-size",
      "16M",
    ],
    {
      env: {
        NODE_ENV: "production",
        PATH: process.env.PATH,
        HOME: folder,
        RCLONE_S3_ENDPOINT: endpoint,
        RCLONE_S3_ACCESS_KEY_ID: accessKeyId,
        RCLONE_S3_SECRET_ACCESS_KEY: secretAccessKey,
      },
      stdio: ["ignore", "ignore", "inherit"],
    },
  );

const found = { plain: [] as number[], sealed: [] as number[], rival: [] as number[] };
for (let run = 0; run < runs; run += 1) {
  found.plain.push(await timed(() => put(driver, `plain-${run}`)));
  found.rival.push(await timed(() => rclone(`rival-${run}`)));
  found.sealed.push(await timed(() => put(encrypted, `sealed-${run}${encryptedSuffix}`)));
}
driver.close();
s3.stop();
removeTempFolder(folder);
process.stdout.write(`${JSON.stringify({ ...found, peakBytes: process.resourceUsage().maxRSS * 1024 })}\n`);
