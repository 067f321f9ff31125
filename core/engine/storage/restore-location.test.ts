import { parseArgs } from "node:util";
import { expect, it } from "vitest";
import { splitCommand } from "#testing/shell-words.ts";
import { driverConfig, formatDestinationLocation } from "./contract.ts";
import { parseDestinationAddress } from "./driver-address.ts";
import { toRestoreLocation } from "./restore-location.ts";

const key = `${"a".repeat(86)}==`;
const bucket = { kind: "s3", bucket: "acme" };
const container = { kind: "azure", container: "consul", key };
const flags = {
  restore: { type: "string" },
  prefix: { type: "string" },
  "addressing-style": { type: "string" },
} as const;

it.each<[string, object]>([
  ["s3://acme/snapkeep/", bucket],
  ["s3://acme/consul", { ...bucket, prefix: "consul", region: "cn-north-1" }],
  ["s3://acme/", { ...bucket, prefix: "" }],
  ["s3://acme/-it's $HOME", { ...bucket, prefix: "-it's $HOME" }],
  ["s3://Acme_1//a//b/", { ...bucket, bucket: "Acme_1", prefix: "/a//b/" }],
  ["s3://acme/snapkeep/", { ...bucket, endpoint: "s3.example.com", addressingStyle: "virtual" }],
  ["s3://acme/snapkeep/", { ...bucket, endpoint: "acme.s3.example.com", addressingStyle: "path" }],
  ["azure://acme/consul/snapkeep/", { ...container, account: "acme" }],
  ["azure://acme/consul/", { ...container, account: "acme", prefix: "", key: "", signIn: "identity" }],
  [
    "azure://acme.blob.core.usgovcloudapi.net/consul/snapkeep/",
    { ...container, account: "acme.blob.core.usgovcloudapi.net" },
  ],
  ["azure://acme/consul/snapkeep/", { ...container, account: "http://10.0.0.1:10000/acme" }],
  [
    "azure://blobs.example.com:8080/consul/snapkeep/",
    { ...container, account: "http://blobs.example.com:8080", key: "sig=a" },
  ],
])("%s has a command that means only this location: %j", (address, typed) => {
  const config = driverConfig.parse(typed);
  const location = toRestoreLocation(config) ?? expect.unreachable();
  expect(location.address).toBe(address);
  const { env, args } = splitCommand(location.restoreCommand);
  const { values } = parseArgs({ args: args.slice(1), options: flags });
  const credentials = config.kind === "azure" ? { AZURE_STORAGE_KEY: config.key } : {};
  const options = { prefix: values.prefix, addressingStyle: values["addressing-style"] };
  const configs = parseDestinationAddress(values.restore ?? "", { ...env, ...credentials }, options);
  expect(configs.map(formatDestinationLocation)).toEqual([formatDestinationLocation(config)]);
  if (config.kind === "s3") expect(configs).toEqual([config]);
});

it.each([
  ["s3://acme/consul/", ["consul/"]],
  ["s3://acme/consul", ["consul/", "consul"]],
  ["s3://acme", ["snapkeep/", ""]],
  [" S3://acme//a//b ", ["a/b/", "/a//b"]],
  [`s3://acme/${"a".repeat(500)}`, ["a".repeat(500)]],
])("an address means its folder first, and then the prefix as typed (%#)", (address, prefixes) => {
  expect(parseDestinationAddress(address, {})).toMatchObject(prefixes.map((prefix) => ({ prefix })));
});

it("the endpoint of another account doesn't redirect an address", () => {
  const variables = { AZURE_STORAGE_KEY: key, AZURE_STORAGE_SERVICE_ENDPOINT: "https://10.0.0.1/other" };
  expect(parseDestinationAddress("azure://acme/consul/a/", variables).map(formatDestinationLocation)).toEqual(
    ["https://acme.blob.core.windows.net/consul/a/"],
  );
});
