import { describe, expect, it } from "vitest";
import {
  applyConfigChanges,
  type DestinationFormFields,
  hasDestinationSecret,
  toConfigFormFields,
} from "./config-changes.ts";
import { parseDestinationAddress } from "./driver-address.ts";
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
    expect(toConfigFormFields(bucket)).toEqual({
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
    expect(toConfigFormFields(container)).toEqual({
      account: "acme",
      container: "consul",
      prefix: "snapkeep/",
      caFile: "",
    });
    const bySas = {
      kind: "azure",
      account: "https://acme.blob.core.windows.net/consul?sp=rwdl&sr=c&sig=hush",
    };
    expect(JSON.stringify(toConfigFormFields(driverConfig.parse(bySas)))).not.toContain("hush");
  });

  it("leave the account empty for a connection string with a custom endpoint", () => {
    const key = `BlobEndpoint=https://blobs.example.com;AccountName=acme;AccountKey=${accountKey}`;
    const own = driverConfig.parse({ kind: "azure", key, container: "consul" });
    expect(toConfigFormFields(own)).toMatchObject({ account: "", container: "consul" });
    expect(applyConfigChanges(own, { prefix: "" })).toMatchObject({ key, prefix: "" });
  });
});

describe("a location with changed fields", () => {
  it("has a session token only with the keys that it came with", () => {
    const temporary = { ...bucket, sessionToken: "token" };
    expect(toConfigFormFields(temporary)).toEqual(toConfigFormFields(bucket));
    expect(hasDestinationSecret({ sessionToken: "token" })).toBe(true);
    expect(applyConfigChanges(temporary, { prefix: "" })).toMatchObject({ sessionToken: "token" });
    const others: DestinationFormFields[] = [
      { secretAccessKey: "new" },
      { accessKeyId: "AKIA2", secretAccessKey: "new" },
      { accessKeyId: "" },
    ];
    for (const keys of others)
      expect(applyConfigChanges(temporary, keys)).toMatchObject({ sessionToken: "" });
    const renewed = { accessKeyId: "ASIA2", secretAccessKey: "new", sessionToken: "newer" };
    expect(applyConfigChanges(temporary, renewed)).toMatchObject(renewed);
  });

  it("keeps its other fields and its secret", () => {
    expect(applyConfigChanges(bucket, { lockBy: "days", lockDays: "7", bucket: "other" })).toEqual({
      ...bucket,
      bucket: "other",
      lockBy: "days",
      lockDays: 7,
    });
    expect(applyConfigChanges(container, { container: "other" })).toMatchObject({
      key: accountKey,
      container: "other",
    });
  });

  it.each<DestinationFormFields>([
    { endpoint: "https://s3.example.org" },
    { endpoint: "" },
    { accessKeyId: "AKIA2" },
  ])("needs the secret again for another endpoint or access key: %j", (changes) => {
    expect(() => applyConfigChanges(bucket, changes)).toThrow("Enter the secret again");
    expect(applyConfigChanges(bucket, { ...changes, secretAccessKey: "new" })).toMatchObject({
      secretAccessKey: "new",
    });
  });

  it("uses a stored key of Azure for no other account", () => {
    expect(() => applyConfigChanges(container, { account: "evil" })).toThrow("Enter the secret again");
  });

  it("forgets the secret with its access key", () => {
    expect(applyConfigChanges(bucket, { accessKeyId: "", endpoint: "" })).toMatchObject({
      secretAccessKey: "",
    });
  });

  it("reports an error with its field", () => {
    expect(() => applyConfigChanges(bucket, { bucket: "s3://acme" })).toThrow(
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
    ].map(([name = "", text = ""]) => hasDestinationSecret({ [name]: text })),
  ).toEqual([false, false, true, true]);
});

it("a mistake names the field and its limit", () => {
  const long = "a".repeat(501);
  expect(() => applyConfigChanges(bucket, { lockDays: "9999" })).toThrow(
    /^"lockDays" must be at most 3650\.$/,
  );
  expect(() => applyConfigChanges(bucket, { region: long })).toThrow(
    "A region can have at most 500 characters.",
  );
  expect(() => applyConfigChanges(bucket, { bucket: " " })).toThrow("A bucket is required.");
  expect(() => parseDestinationAddress(`s3://acme/${long}`, {})).toThrow(
    ': "prefix" must have at most 500 characters.',
  );
});

it("AWS_CA_BUNDLE can be a relative path, as for the programs of AWS", () => {
  expect(parseDestinationAddress("s3://acme/", { AWS_CA_BUNDLE: "ca.pem" })[0]).toMatchObject({
    caFile: `${process.cwd()}/ca.pem`,
  });
});
