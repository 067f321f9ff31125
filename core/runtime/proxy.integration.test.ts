import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { type AddressInfo, connect, type Server } from "node:net";
import path from "node:path";
import { pipeline, Readable } from "node:stream";
import { text } from "node:stream/consumers";
import tls from "node:tls";
import { getGlobalDispatcher, setGlobalDispatcher } from "undici";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { connectToServer as connectCommand } from "#core/cli/server/connect.ts";
import { driverConfig } from "#core/engine/storage/contract.ts";
import { openDriver } from "#core/engine/storage/index.ts";
import { noProxies } from "#core/kernel/network/proxies.ts";
import { sendHttp } from "#core/monitoring/channels/index.ts";
import { fetchDiscoveryDocument } from "#core/platform/access/provider/provider.ts";
import { openProxy, policyWithoutDns } from "#testing/fixtures/proxy-fixture.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { type AzureServer, startAzureServer } from "#testing/servers/azure-server.ts";
import { createAuthority, type Issued } from "#testing/servers/certificates.ts";

type Variables = Record<string, string>;

const folder = makeTempFolder("snapkeep-proxy-");
const caFile = path.join(folder, "ca.pem");
const usualDispatcher = getGlobalDispatcher();
let issued: Issued;
let s3: S3Server;
let azure: AzureServer;

beforeAll(async () => {
  const authority = await createAuthority();
  writeFileSync(caFile, authority.certPem);
  // Azurite takes its account from the first part of the name.
  issued = await authority.issue({ names: [{ type: "dns", value: "snapkeeptest.test" }] });
  [s3, azure] = await Promise.all([startS3Server(), startAzureServer()]);
  await Promise.all([s3.createBucket("copies"), azure.createContainer("copies")]);
});
afterEach(() => {
  vi.unstubAllEnvs();
  setGlobalDispatcher(usualDispatcher);
});
afterAll(() => {
  s3?.stop();
  azure?.stop();
  removeTempFolder(folder);
});

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
const respondWith = (body: string) => listen(createServer((_, response) => response.end(body)));
const withTls = (plain: string) =>
  listen(
    tls.createServer({ cert: issued.certPem, key: issued.keyPem }, (socket) =>
      pipeline(socket, connect(Number(new URL(plain).port), "127.0.0.1"), socket, () => undefined),
    ),
  );
function setVariables(variables: Variables): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
}

async function copyTo(config: object, env: Variables): Promise<void> {
  const options = { targets: policyWithoutDns(env), signal: new AbortController().signal };
  const driver = await openDriver(driverConfig.parse({ ...config, caFile }), options);
  onTestFinished(() => driver.close());
  await driver.put("a.snap", Readable.from([Buffer.from("archive")]), { bytes: 7 });
  expect(await text((await driver.open("a.snap")) ?? Readable.from([]))).toBe("archive");
}
const notify = (url: string, env: Variables) => sendHttp(url, { caFile }, policyWithoutDns(env));
function toBucket(endpoint: string, env: Variables) {
  const { accessKeyId, secretAccessKey } = s3;
  return copyTo({ kind: "s3", bucket: "copies", endpoint, accessKeyId, secretAccessKey }, env);
}
function toContainer(origin: string, env: Variables) {
  const key = `AccountName=snapkeeptest;AccountKey=${azure.accountKey};BlobEndpoint=${origin}`;
  return copyTo({ kind: "azure", container: "copies", key }, env);
}

describe.each([
  ["a channel or the audit feed", notify, () => respondWith("ok")],
  ["a bucket", toBucket, async () => s3.endpoint],
  ["a container", toContainer, async () => azure.endpoint],
])("%s", (_, send, startServer) => {
  it("is reached through the proxy, with and without TLS", async () => {
    const server = await startServer();
    const [secure, plain] = [await openProxy(await withTls(server)), await openProxy(server)];
    await send("https://snapkeeptest.test", secure.env);
    await send("http://snapkeeptest.test", plain.env);
    expect([...secure.tunnels(), ...plain.tunnels()]).toEqual([
      "snapkeeptest.test:443",
      "snapkeeptest.test:80",
    ]);
    await expect(send("https://other.test", secure.env)).rejects.toThrow("certificate");
  });

  it("uses no proxy by default, and its error names the setting", async () => {
    const { env, tunnels } = await openProxy(await startServer());
    const sent = send("https://snapkeeptest.test", { HTTPS_PROXY: env.HTTPS_PROXY });
    await expect(sent).rejects.toThrow("set HTTPS_PROXY and SNAPKEEP_USE_PROXY=true.");
    expect(tunnels()).toEqual([]);
  });

  it("stays blocked if its name has a blocked address", async () => {
    const { env, tunnels } = await openProxy(await startServer());
    await expect(send("https://blocked.test", env)).rejects.toThrow("isn't allowed");
    expect(tunnels()).toEqual([]);
  });
});

it.each<[string, (proxy: string) => Variables, RegExp]>([
  ["NO_PROXY has its domain", () => ({ NO_PROXY: "a.example, .TEST" }), /can't be resolved\.$/],
  [
    "the password is missing",
    (HTTPS_PROXY) => ({ HTTPS_PROXY }),
    /SNAPKEEP_USE_PROXY\) needs a valid username/,
  ],
  [
    "the proxy is unknown",
    () => ({ HTTPS_PROXY: "a:secret@gone.test:1" }),
    /the proxy gone.test:1 .* be resolved\.$/,
  ],
  [
    "the proxy is blocked",
    (proxy) => ({ HTTPS_PROXY: proxy.replace("127.0.0.1", "blocked.test") }),
    /isn't allowed/,
  ],
  ["the proxy is for SOCKS", () => ({ HTTPS_PROXY: "socks5://gone.test" }), /HTTPS_PROXY must be the URL/],
])("a message has certainly not arrived if %s", async (_, change, words) => {
  const proxy = await openProxy(await respondWith("ok"));
  const sent = notify("https://snapkeeptest.test", { ...proxy.env, ...change(proxy.address) });
  await expect(sent).rejects.toMatchObject({ code: "conflict", userMessage: expect.stringMatching(words) });
});

it("a bucket uses the proxy, but the request for the host's role doesn't", async () => {
  const keys = `<AccessKeyId>${s3.accessKeyId}</AccessKeyId><SecretAccessKey>${s3.secretAccessKey}</SecretAccessKey>`;
  const sts = await respondWith(
    `<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>${keys}</Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>`,
  );
  const proxy = await openProxy(s3.endpoint);
  writeFileSync(path.join(folder, "token"), "the-token-of-the-pod");
  for (const name of Object.keys(process.env)) if (name.startsWith("AWS_")) vi.stubEnv(name, undefined);
  setVariables({
    AWS_EC2_METADATA_DISABLED: "true",
    AWS_EC2_METADATA_SERVICE_ENDPOINT: sts,
    AWS_ENDPOINT_URL_STS: sts.replace("127.0.0.1", "sts.test"),
    AWS_CONFIG_FILE: path.join(folder, "none"),
    AWS_SHARED_CREDENTIALS_FILE: path.join(folder, "none"),
    AWS_ROLE_ARN: "arn:aws:iam::123456789012:role/snapkeep",
    AWS_WEB_IDENTITY_TOKEN_FILE: path.join(folder, "token"),
  });
  await copyTo({ kind: "s3", bucket: "copies", endpoint: "http://snapkeeptest.test" }, proxy.env);
  expect(proxy.tunnels()).toEqual(["snapkeeptest.test:80"]);
});

// `fetch` has no policy. If it skipped the proxy, a name below localhost would still stay on this host.
const namedAddress = (server: string) => server.replace("127.0.0.1", "far.localhost");

it("sign-in asks its provider through the proxy", async () => {
  const server = await respondWith("{}");
  const proxy = await openProxy(server);
  onTestFinished((await startRuntime({ consulAddress: "", env: proxy.env })).remove);
  await expect(fetchDiscoveryDocument(namedAddress(server), noProxies)).rejects.toThrow("discovery document");
  expect(proxy.tunnels()).toEqual([new URL(namedAddress(server)).host]);
});

it("a command reaches a remote Snapkeep through the proxy", async () => {
  const server = await respondWith('{"rows":[]}');
  const proxy = await openProxy(server);
  setVariables({ ...proxy.env, NO_PROXY: "none.test", SNAPKEEP_TOKEN: "a-token" });
  expect(await connectCommand({ address: namedAddress(server) })("/snapshots")).toEqual({ rows: [] });
  expect(proxy.tunnels()).toEqual([new URL(namedAddress(server)).host]);
});
