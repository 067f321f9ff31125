import { writeFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import path from "node:path";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import tls from "node:tls";
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { type AzureServer, startAzureServer } from "#testing/servers/azure-server.ts";
import { createAuthority } from "#testing/servers/certificates.ts";
import { type EntraServer, startEntraServer } from "#testing/servers/entra-server.ts";
import { startGateway } from "#testing/servers/gateway.ts";
import { driverConfig } from "../contract.ts";
import { openDriver } from "../open-driver.ts";

const secret = "the-secret-of-the-host";
const folder = makeTempFolder("snapkeep-identity-");
const tokenFile = path.join(folder, "token");
const strayHosts: unknown[] = [];
let azure: AzureServer;
let entra: EntraServer;

/** The library's defaults are a metadata address and Microsoft's hosts. No agent of this process can connect to them. */
function allowOnlyOwnServers(ca: string): void {
  const own = [azure.endpoint, entra.origin].map((url) => new URL(url).host);
  for (const { Agent } of [http, https])
    vi.spyOn(Agent.prototype, "createConnection").mockImplementation(
      ({ host, port }: http.ClientRequestArgs) => {
        if (own.includes(`${host}:${port}`))
          return tls.connect({ host: "127.0.0.1", port: Number(port), ca });
        strayHosts.push(host);
        throw new Error(`This test must not connect to ${host}.`);
      },
    );
}

beforeAll(async () => {
  const authority = await createAuthority();
  const issued = await authority.issue({ names: [{ type: "ip", value: "127.0.0.1" }] });
  [azure, entra] = await Promise.all([startAzureServer(issued), startEntraServer(issued, secret)]);
  allowOnlyOwnServers(authority.certPem);
  await azure.createContainer("copies");
  writeFileSync(tokenFile, secret);
});
afterEach(() => expect(strayHosts).toEqual([]));
afterAll(() => {
  azure?.stop();
  entra?.stop();
  removeTempFolder(folder);
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

/** Opens the container with these variables. Every source of tokens is the test's server. */
async function open(variables: Record<string, string>) {
  expect(vi.isMockFunction(https.Agent.prototype.createConnection)).toBe(true);
  for (const name of Object.keys(process.env))
    if (/^(?:AZURE|IDENTITY|IMDS|MSAL|MSI|REGION)_|_PROXY$/i.test(name)) vi.stubEnv(name, undefined);
  const all = {
    AZURE_AUTHORITY_HOST: entra.origin,
    AZURE_POD_IDENTITY_AUTHORITY_HOST: entra.origin,
    IDENTITY_ENDPOINT: `${entra.origin}/managed`,
    IDENTITY_HEADER: secret,
    AZURE_STORAGE_SERVICE_ENDPOINT: azure.endpoint,
    ...variables,
  };
  for (const [name, value] of Object.entries(all)) vi.stubEnv(name, value);
  entra.proofs.length = 0;
  const config = driverConfig.parse({
    kind: "azure",
    account: azure.endpoint,
    container: "copies",
    signIn: "identity",
  });
  const driver = await openDriver(config, {
    targets: createTargetPolicy(true),
    signal: new AbortController().signal,
  });
  onTestFinished(() => driver.close());
  return driver;
}

const application = { AZURE_TENANT_ID: "tenant", AZURE_CLIENT_ID: "snapkeep" };

it.each([
  ["a managed identity", {}, "x-identity-header"],
  ["a workload identity", { ...application, AZURE_FEDERATED_TOKEN_FILE: tokenFile }, "client_assertion"],
  ["a service principal", { ...application, AZURE_CLIENT_SECRET: secret }, "client_secret"],
])("%s writes, reads and deletes a copy with one token, and uses no proxy", async (_, variables, proof) => {
  const proxy = await startGateway({ target: entra.origin });
  onTestFinished(async () => {
    await proxy.stop();
    expect(proxy.requests).toEqual([]);
  });
  const driver = await open({ ...variables, HTTPS_PROXY: proxy.address });
  await driver.put("a.snap", Readable.from([Buffer.from("archive")]), { bytes: 7 });
  // The test's own client would use it.
  vi.stubEnv("HTTPS_PROXY", undefined);
  expect(await azure.blobs("copies")).toEqual(["snapkeep/a.snap"]);
  expect(await text((await driver.open("a.snap")) ?? Readable.from([]))).toBe("archive");
  await driver.remove("a.snap");
  expect(await driver.open("a.snap")).toBeNull();
  expect(entra.proofs).toEqual([proof]);
});

it("a rejected identity is an error without its secret, and no other identity is tried", async () => {
  const driver = await open({ ...application, AZURE_CLIENT_SECRET: "an-expired-secret" });
  const reading = driver.open("a.snap");
  await expect(reading).rejects.toThrow(/Can't sign in to Azure.*invalid_client/);
  await expect(reading).rejects.not.toThrow("an-expired-secret");
  expect(entra.proofs).toEqual(["client_secret"]);
});

it("an address that only a user has entered gets no token", async () => {
  await expect(open({ AZURE_STORAGE_SERVICE_ENDPOINT: "" })).rejects.toThrow(
    "only sends the host's identity",
  );
  expect(entra.proofs).toEqual([]);
});
