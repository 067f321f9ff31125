import { describe, expect, it } from "vitest";
import { parseAzureAccess } from "./access.ts";

const accountKey = `${"Ab+/".repeat(21)}Ab==`;
const sas = "sp=rwdl&se=2030-01-01&spr=https&sv=2024-11-04&sr=c&sig=Ab%2B%3D";
const typed = (change: object) => ({ account: "", container: "", key: "", ...change });

describe("the access to an account of Azure", () => {
  const endpoint = "https://acmebackups.blob.core.windows.net";
  const byKey = { endpoint, account: "acmebackups", container: "consul", accountKey, sas: "" };
  const bySas = { endpoint, account: "acmebackups", container: "consul", accountKey: "", sas };
  const connection = `DefaultEndpointsProtocol=https;AccountName=acmebackups;AccountKey=${accountKey};EndpointSuffix=core.windows.net`;

  it.each([
    ["by its name", { account: "acmebackups", container: "consul", key: accountKey }, byKey],
    [
      "with spaces and capitals",
      { account: " AcmeBackups\n", container: "Consul ", key: ` ${accountKey}\n` },
      byKey,
    ],
    ["by its address", { account: `${endpoint}/`, container: "consul", key: accountKey }, byKey],
    [
      "without the scheme",
      { account: "acmebackups.blob.core.windows.net", container: "consul", key: accountKey },
      byKey,
    ],
    [
      "by the address for Data Lake",
      { account: "https://acmebackups.dfs.core.windows.net", container: "consul", key: accountKey },
      byKey,
    ],
    ["by a connection string", { container: "consul", key: connection }, byKey],
    ["by a connection string in the wrong field", { account: connection, container: "consul" }, byKey],
    ["by a SAS", { account: "acmebackups", container: "consul", key: `?${sas}` }, bySas],
    ["by the address of a SAS alone", { key: `${endpoint}/consul?${sas}` }, bySas],
    ["by the address of a SAS in the account's field", { account: `${endpoint}/consul?${sas}` }, bySas],
    [
      "by a connection string with a SAS",
      { container: "consul", key: `BlobEndpoint=${endpoint}/;SharedAccessSignature=${sas}` },
      bySas,
    ],
  ])("%s", (_words, given, expected) => {
    expect(parseAzureAccess(typed(given))).toEqual(expected);
  });

  it("with the account in the path, as an emulator has it", () => {
    const given = { account: "http://127.0.0.1:10000/dev", container: "consul", key: accountKey };
    expect(parseAzureAccess(typed(given))).toEqual({ ...byKey, endpoint: given.account, account: "dev" });
  });

  it.each([
    [{ container: "consul", key: accountKey }, "account", /name of the storage account/],
    [{ account: "acme-backups", container: "consul", key: accountKey }, "account", /letters and digits/],
    [{ account: "acmebackups", key: accountKey }, "container", /^Enter a container$/],
    [{ account: "acmebackups", container: "a--b", key: accountKey }, "container", /single dashes/],
    [{ account: "acmebackups", container: "consul" }, "key", /^Enter an account key/],
    [{ account: "acmebackups", container: "consul", key: "hunter2" }, "key", /isn't an account key/],
    [{ account: "other", container: "consul", key: connection }, "account", /acmebackups and other/],
    [{ key: `${endpoint}/consul/dc1?${sas}` }, "key", /^Enter dc1\/ in the Prefix field$/],
    [{ key: `${endpoint}/consul?${sas.replace("sr=c", "sr=b")}` }, "key", /single blob/],
    [
      { account: "https://backups.example.com", container: "consul", key: accountKey },
      "key",
      /connection string/,
    ],
  ])("names the field and the problem if the input is invalid: %o", (given, field, problem) => {
    expect(parseAzureAccess(typed(given))).toEqual({ field, problem: expect.stringMatching(problem) });
  });
});
