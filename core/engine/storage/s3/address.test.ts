import { describe, expect, it } from "vitest";
import {
  driverConfig,
  formatDestinationLocation,
  inferLegacyAddressingStyle,
  keepSavedAddressingStyle,
} from "../contract.ts";
import { resolveBucketAddress } from "./address.ts";

const of = (endpoint: string, bucket = "acme", addressingStyle: "auto" | "path" | "virtual" = "auto") =>
  resolveBucketAddress({ endpoint, bucket, addressingStyle });

describe("the address of a bucket", () => {
  it.each([
    // Services that accept the bucket only in the host name.
    ["https://oss-cn-hangzhou.aliyuncs.com", true, "https://oss-cn-hangzhou.aliyuncs.com"],
    ["https://cos.ap-guangzhou.myqcloud.com", true, "https://cos.ap-guangzhou.myqcloud.com"],
    // Copied from a service's page, including the bucket.
    ["https://acme.oss-cn-hangzhou.aliyuncs.com", true, "https://oss-cn-hangzhou.aliyuncs.com"],
    ["https://acme.s3.eu-central-1.amazonaws.com/", true, "https://s3.eu-central-1.amazonaws.com"],
    ["https://acme.s3.us-west-004.backblazeb2.com", true, "https://s3.us-west-004.backblazeb2.com"],
    ["https://acme.nyc3.digitaloceanspaces.com", true, "https://nyc3.digitaloceanspaces.com"],
    ["https://acme.storage.googleapis.com", true, "https://storage.googleapis.com"],
    ["https://s3.example.com:9000/acme/", false, "https://s3.example.com:9000"],
    // Others have the bucket in the path, even if the server has the same name.
    ["https://s3.example.com:9000", false, "https://s3.example.com:9000"],
    ["http://acme.example.com", false, "http://acme.example.com"],
    ["", true, ""],
  ])("%s", (typed, isVirtual, endpoint) => {
    expect(of(typed)).toEqual({ isVirtual, endpoint });
  });

  it("is found in a host name, which has no capitals", () => {
    expect(of("https://Acme.s3.us-west-004.backblazeb2.com", "Acme").endpoint).toBe(
      "https://s3.us-west-004.backblazeb2.com",
    );
  });

  it.each([
    [true, ["acme_consul", "Acme-Consul", "tenant:acme", "a"]],
    [
      false,
      [
        "s3://acme",
        "acme/consul",
        "acme consul",
        "acme?x",
        "acme#",
        "a%2F",
        "a\\b",
        "..",
        "arn:aws:s3:::acme",
      ],
    ],
  ])("only needs a name that fits into it (%s): %j", (fits, names) => {
    for (const bucket of names)
      expect(driverConfig.safeParse({ kind: "s3", bucket }).success, bucket).toBe(fits);
  });

  it("uses the selected style", () => {
    expect(of("https://s3.example.com", "acme", "virtual").isVirtual).toBe(true);
    expect(of("https://acme.s3.example.com", "acme", "path")).toEqual({
      isVirtual: false,
      endpoint: "https://acme.s3.example.com",
    });
  });
});

describe("a bucket that a former version has filled", () => {
  const typed = { kind: "s3", bucket: "acme", endpoint: "https://acme.s3.example.com" };
  const storedBefore = (config: typeof typed) =>
    driverConfig.parse({ ...config, addressingStyle: inferLegacyAddressingStyle(config) });

  it("keeps its copies in place if a user enters the same settings again", () => {
    const stored = storedBefore(typed);
    expect(stored).toMatchObject({ addressingStyle: "path" });
    expect(keepSavedAddressingStyle(stored, driverConfig.parse(typed))).toEqual(stored);
    expect(formatDestinationLocation(stored)).not.toBe(formatDestinationLocation(driverConfig.parse(typed)));
  });

  it("is accessed in the service's preferred way if nothing could be written before", () => {
    expect(storedBefore({ ...typed, endpoint: "https://oss-cn-beijing.aliyuncs.com" })).toMatchObject({
      addressingStyle: "auto",
    });
  });
});
