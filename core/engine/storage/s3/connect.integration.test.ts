import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { afterEach, describe, expect, it } from "vitest";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { s3Refusal } from "#testing/data/bucket-rules.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { hasOwnS3, hasTemporaryKeys, startS3Server } from "#testing/s3-server.ts";
import { createAuthority } from "#testing/servers/certificates.ts";
import { temporaryKeys } from "#testing/temporary-keys.ts";
import { driverConfig } from "../contract.ts";
import { openDriver, resolveBucketRegion } from "../open-driver.ts";

const bucket = "acme-consul";
const domain = "s3.localhost";

describe.skipIf(!hasOwnS3)("a bucket is reached", () => {
  const ends: (() => unknown)[] = [];
  afterEach(async () => {
    for (const end of ends.splice(0).reverse()) await end();
  });
  const started = async (options: Parameters<typeof startS3Server>[0] = {}) => {
    const s3 = await startS3Server(options);
    ends.push(s3.stop);
    await s3.createBucket(bucket);
    return s3;
  };
  /** Resolves every name to this machine, like the DNS of a service for its buckets. */
  const targets = {
    ...createTargetPolicy(true),
    lookup: ((_host, options, done) =>
      options.all
        ? done(null, [{ address: "127.0.0.1", family: 4 }])
        : done(null, "127.0.0.1", 4)) as ReturnType<typeof createTargetPolicy>["lookup"],
  };
  async function writeAndRead(config: object): Promise<string | null> {
    const signal = AbortSignal.timeout(20_000);
    const driver = await openDriver(driverConfig.parse({ kind: "s3", bucket, ...config }), {
      targets,
      signal,
    });
    ends.push(driver.close);
    await driver.put("dc1/one.snap", Readable.from([Buffer.from("content")]), { bytes: 7 });
    const found = await driver.open("dc1/one.snap");
    return found === null ? null : text(found);
  }

  it("in its own region, if the address of a restore names none", async () => {
    const { endpoint, accessKeyId, secretAccessKey } = await started({ region: "eu-central-1" });
    const typed = driverConfig.parse({ kind: "s3", bucket, endpoint, accessKeyId, secretAccessKey });
    const config = await resolveBucketRegion(typed, targets);
    expect(config).toMatchObject({ region: "eu-central-1" });
    expect(await writeAndRead(config)).toBe("content");
  });

  it.each([
    ["by its host name where the service wants it so", domain, "virtual"],
    ["by an address that was copied with the bucket's name in it", `${bucket}.${domain}`, "auto"],
  ])("%s", async (_words, host, addressingStyle) => {
    const s3 = await started({ domain });
    const proxy = await startFaultProxy({ target: s3.endpoint });
    ends.push(proxy.stop);
    // An error in the format of Alibaba.
    await proxy.use(s3Refusal(403, "SecondLevelDomainForbidden"), { path: `/${bucket}` });
    const endpoint = `http://${host}:${new URL(proxy.address).port}`;
    const keys = { accessKeyId: s3.accessKeyId, secretAccessKey: s3.secretAccessKey };
    expect(await writeAndRead({ endpoint, addressingStyle, ...keys })).toBe("content");
    expect(await s3.versions(bucket)).toEqual(["snapkeep/dc1/one.snap"]);
    await expect(writeAndRead({ endpoint: proxy.address, ...keys })).rejects.toThrow(/in the hostname/);
  });

  it("with a certificate of the company's own CA", async () => {
    const authority = await createAuthority();
    const issued = await authority.issue({ names: [{ type: "ip", value: "127.0.0.1" }] });
    const { endpoint, accessKeyId, secretAccessKey } = await started({
      tls: { ...issued, caPem: authority.certPem },
    });
    const folder = mkdtempSync(path.join(tmpdir(), "snapkeep-ca-"));
    ends.push(() => rmSync(folder, { recursive: true }));
    const caFile = path.join(folder, "ca.pem");
    writeFileSync(caFile, authority.certPem);
    const config = { endpoint, accessKeyId, secretAccessKey };
    expect(await writeAndRead({ ...config, caFile })).toBe("content");
    await expect(writeAndRead(config)).rejects.toThrow(/signed by an unknown CA\. Set its CA file/);
    writeFileSync(caFile, (await createAuthority()).certPem);
    await expect(writeAndRead({ ...config, caFile })).rejects.toThrow("The configured CA didn't sign");
  });

  it("with temporary keys", async ({ skip }) => {
    skip(!(await hasTemporaryKeys()), "only MinIO gives temporary keys");
    const s3 = await started();
    const keys = await temporaryKeys(s3);
    expect(await writeAndRead({ endpoint: s3.endpoint, ...keys })).toBe("content");
    await expect(writeAndRead({ endpoint: s3.endpoint, ...keys, sessionToken: "" })).rejects.toThrow();
  });
});
