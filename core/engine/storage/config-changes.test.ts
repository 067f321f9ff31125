import { describe, expect, it } from "vitest";
import { type ConfigFields, changedConfig, hasSecret, shownConfig } from "./config-changes.ts";
import { configsOfAddress } from "./driver-address.ts";
import { driverConfig } from "./driver-config.ts";

const accountKey = `${"a".repeat(86)}==`;
const bucket = driverConfig.parse({
  kind: "s3",
  bucket: "acme-consul",
  endpoint: "minio.example.com:9000",
  accessKeyId: "AKIA1",
  secretAccessKey: "hush",
  lockBy: "rules",
});
const container = driverConfig.parse({
  kind: "azure",
  key: `DefaultEndpointsProtocol=https;AccountName=acme;AccountKey=${accountKey};EndpointSuffix=core.windows.net`,
  container: "consul",
});

describe("the visible fields of a location", () => {
  it("include everything but the secret", () => {
    expect(shownConfig(bucket)).toEqual({
      bucket: "acme-consul",
      region: "us-east-1",
      endpoint: "https://minio.example.com:9000",
      prefix: "snapkeep/",
      accessKeyId: "AKIA1",
      addressingStyle: "auto",
      caFile: "",
      lockBy: "rules",
      lockDays: "0",
      lockMode: "GOVERNANCE",
      kmsKeyId: "",
    });
  });

  it("has each part of an account in its own field, wherever it was typed", () => {
    expect(shownConfig(container)).toEqual({
      account: "acme",
      container: "consul",
      prefix: "snapkeep/",
      caFile: "",
    });
    const bySas = {
      kind: "azure",
      account: "https://acme.blob.core.windows.net/consul?sp=rwdl&sr=c&sig=hush",
    };
    expect(JSON.stringify(shownConfig(driverConfig.parse(bySas)))).not.toContain("hush");
  });

  it("leave the account empty for a connection string with a custom endpoint", () => {
    const key = `BlobEndpoint=https://blobs.example.com;AccountName=acme;AccountKey=${accountKey}`;
    const own = driverConfig.parse({ kind: "azure", key, container: "consul" });
    expect(shownConfig(own)).toMatchObject({ account: "", container: "consul" });
    expect(changedConfig(own, { prefix: "" })).toMatchObject({ key, prefix: "" });
  });
});

describe("a location with changed fields", () => {
  it("has a session token only with the keys that it came with", () => {
    const temporary = { ...bucket, sessionToken: "token" };
    expect(shownConfig(temporary)).toEqual(shownConfig(bucket));
    expect(hasSecret({ sessionToken: "token" })).toBe(true);
    expect(changedConfig(temporary, { prefix: "" })).toMatchObject({ sessionToken: "token" });
    const others: ConfigFields[] = [
      { secretAccessKey: "new" },
      { accessKeyId: "AKIA2", secretAccessKey: "new" },
      { accessKeyId: "" },
    ];
    for (const keys of others) expect(changedConfig(temporary, keys)).toMatchObject({ sessionToken: "" });
    const renewed = { accessKeyId: "ASIA2", secretAccessKey: "new", sessionToken: "newer" };
    expect(changedConfig(temporary, renewed)).toMatchObject(renewed);
  });

  it("keeps its other fields and its secret", () => {
    expect(changedConfig(bucket, { lockBy: "days", lockDays: "7", bucket: "other" })).toEqual({
      ...bucket,
      bucket: "other",
      lockBy: "days",
      lockDays: 7,
    });
    expect(changedConfig(container, { container: "other" })).toMatchObject({
      key: accountKey,
      container: "other",
    });
  });

  it.each<ConfigFields>([{ endpoint: "https://s3.example.org" }, { endpoint: "" }, { accessKeyId: "AKIA2" }])(
    "needs the secret again for another endpoint or access key: %j",
    (changes) => {
      expect(() => changedConfig(bucket, changes)).toThrow("Enter the secret again");
      expect(changedConfig(bucket, { ...changes, secretAccessKey: "new" })).toMatchObject({
        secretAccessKey: "new",
      });
    },
  );

  it("uses a stored key of Azure for no other account", () => {
    expect(() => changedConfig(container, { account: "evil" })).toThrow("Enter the secret again");
  });

  it("forgets the secret with its access key", () => {
    expect(changedConfig(bucket, { accessKeyId: "", endpoint: "" })).toMatchObject({ secretAccessKey: "" });
  });

  it("reports an error with its field", () => {
    expect(() => changedConfig(bucket, { bucket: "s3://acme" })).toThrow(
      expect.objectContaining({ code: "invalid_input", field: "bucket" }),
    );
  });
});

it("knows which fields are secret", () => {
  expect(
    [
      ["prefix", "a"],
      ["key", ""],
      ["key", "a"],
      ["secretAccessKey", "a"],
    ].map(([name = "", text = ""]) => hasSecret({ [name]: text })),
  ).toEqual([false, false, true, true]);
});

it("a mistake names the field and its limit", () => {
  const long = "a".repeat(501);
  expect(() => changedConfig(bucket, { lockDays: "9999" })).toThrow(/^"lockDays" must be at most 3650\.$/);
  expect(() => changedConfig(bucket, { region: long })).toThrow("A region can have at most 500 characters.");
  expect(() => changedConfig(bucket, { bucket: " " })).toThrow("A bucket is required.");
  expect(() => configsOfAddress(`s3://acme/${long}`, {})).toThrow(
    ': "prefix" must have at most 500 characters.',
  );
});

it("AWS_CA_BUNDLE can be a relative path, as for the programs of AWS", () => {
  expect(configsOfAddress("s3://acme/", { AWS_CA_BUNDLE: "ca.pem" })[0]).toMatchObject({
    caFile: `${process.cwd()}/ca.pem`,
  });
});
