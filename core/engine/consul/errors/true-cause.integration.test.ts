import { createServer, type RequestListener, type Server } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { isAppError } from "#core/kernel/errors.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { type ConsulCertificates, createConsulCertificates } from "#testing/consul/consul-tls.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { createAuthority, type Issued, type IssuedBy } from "#testing/servers/certificates.ts";
import { createConsulClient } from "../client.ts";
import type { ConsulConnection } from "../connection/connection.ts";
import { explainSnapshotNotStarted } from "../snapshots/snapshot-transfer.ts";
import { toConsulResponseError } from "./errors.ts";

/** The error shown for this address, with its code. */
async function wordsOf(
  address: string,
  connection: Partial<ConsulConnection> = {},
  ask: (client: ReturnType<typeof createConsulClient>) => Promise<unknown> = (client) =>
    client.getJson("/v1/status/leader"),
): Promise<string> {
  const client = createConsulClient(
    {
      addresses: [address],
      token: null,
      caPem: "",
      clientCertPem: "",
      clientKeyPem: "",
      tlsServerName: "",
      tlsVerify: true,
      ...connection,
    },
    createTargetPolicy(true),
  );
  try {
    await ask(client);
    return "no failure";
  } catch (error) {
    return isAppError(error) ? `${error.code}: ${error.userMessage}` : String(error);
  } finally {
    await client.close();
  }
}

const servers: Server[] = [];
async function listen(server: Server): Promise<string> {
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

let consul: SingleServer;
let certificates: ConsulCertificates;
let others: ConsulCertificates;
beforeAll(async () => {
  certificates = await createConsulCertificates();
  others = await createConsulCertificates();
  consul = await startConsulServer({
    dev: true,
    acl: true,
    tls: { certificates, verifyIncoming: true },
    extraConfig: {
      http_config: { block_endpoints: ["/v1/catalog/datacenters"], allow_write_http_from: ["192.0.2.0/24"] },
    },
  });
});
afterAll(async () => {
  for (const server of servers) {
    server.closeAllConnections();
    server.close();
  }
  await consul?.stop();
  certificates?.remove();
  others?.remove();
});

const plain = () => consul.server.httpAddress;
const secure = () => consul.server.httpsAddress ?? "";
const management = () => ({ token: consul.managementToken });

describe("a mix-up of http and https", () => {
  it("https to Consul's plain port", async () => {
    const address = plain().replace("http:", "https:");
    expect(await wordsOf(address)).toBe(
      `consul_tls: TLS connection to ${address} failed: this port doesn't use TLS. If this is Consul's HTTP port (8500 by default), use http:// in the address.`,
    );
  });

  it("http to Consul's https port", async () => {
    expect(await wordsOf(secure().replace("https:", "http:"))).toBe(
      "consul_tls: This address uses HTTPS. Add https:// to it.",
    );
  });

  it("http to Consul's RPC port is a closed connection", async () => {
    expect(await wordsOf(`http://${consul.server.serverAddress}`)).toMatch(
      /^consul_unreachable: Can't connect to .*: the connection was (?:closed|reset)\.$/,
    );
  });
});

describe("a 403 of Consul that isn't about the token", () => {
  it("a blocked endpoint", async () => {
    const said = await wordsOf(plain(), management(), (client) => client.getJson("/v1/catalog/datacenters"));
    expect(said).toMatch(
      /^consul_error: Endpoint is blocked by agent configuration\. .*http_config\.block_endpoints/,
    );
  });

  it("a write from a network that may only read", async () => {
    const write = async (client: ReturnType<typeof createConsulClient>) => {
      throw toConsulResponseError(await client.change("/v1/kv/a", { method: "PUT", body: "1" }));
    };
    expect(await wordsOf(plain(), management(), write)).toMatch(
      /^consul_error: Access is restricted\. .*http_config\.allow_write_http_from/,
    );
  });

  it("a token that Consul doesn't know is about the token", async () => {
    const self = (client: ReturnType<typeof createConsulClient>) => client.getJson("/v1/agent/self");
    expect(await wordsOf(plain(), { token: "b7b0d7c3-0b5c-4a5c-8d2c-1f6f7a1e0001" }, self)).toMatch(
      /^consul_denied: ACL not found\. The token was deleted, has expired or belongs to another cluster/,
    );
    expect(await wordsOf(plain(), {}, self)).toMatch(/^consul_denied: Permission denied/);
  });
});

describe("TLS errors", () => {
  const withCa = () => ({ caPem: certificates.ca.certPem });
  const goodClient = () => ({
    clientCertPem: certificates.client.certPem,
    clientKeyPem: certificates.client.keyPem,
  });

  it("a CA that isn't known here", async () => {
    const words = /^consul_tls: .* the server's certificate was signed by an unknown CA\. Set the CA/;
    expect(await wordsOf(secure(), goodClient())).toMatch(words);
    expect(await wordsOf(secure(), { ...goodClient(), caPem: others.ca.certPem })).toMatch(
      /the configured CA didn't sign/,
    );
  });

  it("another name: shows the names in the certificate, and the setting to change", async () => {
    const tlsServerName = "consul.example.test";
    expect(await wordsOf(secure(), { ...withCa(), ...goodClient(), tlsServerName })).toBe(
      `consul_tls: TLS connection to ${secure()} failed: the server's certificate isn't valid for consul.example.test, only for server.dc1.consul, localhost, 127.0.0.1. If this is the right server, set the TLS server name (CONSUL_TLS_SERVER_NAME) to server.dc1.consul.`,
    );
  });

  it.each([
    ["none", () => ({})],
    [
      "one of another CA",
      () => ({ clientCertPem: others.client.certPem, clientKeyPem: others.client.keyPem }),
    ],
  ])("a client certificate is required, and there is %s", async (_which, client) => {
    expect(await wordsOf(secure(), { ...withCa(), ...client() })).toMatch(
      /^consul_tls: .* failed: .*client certificate/,
    );
  });

  it("a client key that isn't the certificate's", async () => {
    const pair = { clientCertPem: certificates.client.certPem, clientKeyPem: others.client.keyPem };
    expect(await wordsOf(secure(), { ...withCa(), ...pair })).toMatch(
      /the client key doesn't match the client certificate/,
    );
  });

  describe("of other servers", () => {
    const names = [{ type: "ip" as const, value: "127.0.0.1" }];
    const dayMs = 24 * 3_600_000;
    let authority: IssuedBy;
    beforeAll(async () => {
      authority = await createAuthority();
    });
    const serve = ({ certPem, keyPem }: Issued, more = {}) =>
      listen(
        createTlsServer({ cert: certPem, key: keyPem, ...more }, (_request, response) => response.end()),
      );

    it("a certificate that has expired", async () => {
      const old = await authority.issue({ names, notAfter: new Date(Date.now() - 3_600_000) });
      const address = `https://${await serve(old)}`;
      expect(await wordsOf(address, { caPem: authority.certPem })).toBe(
        `consul_tls: TLS connection to ${address} failed: the server's certificate has expired. Renew it on the server and reload Consul.`,
      );
    });

    it("a certificate that isn't valid yet", async () => {
      const notBefore = new Date(Date.now() + dayMs);
      const early = await authority.issue({ names, notBefore, notAfter: new Date(Date.now() + 2 * dayMs) });
      expect(await wordsOf(`https://${await serve(early)}`, { caPem: authority.certPem })).toMatch(
        /isn't valid yet\. Check the clocks/,
      );
    });

    it("a self-signed certificate", async () => {
      expect(await wordsOf(`https://${await serve(authority)}`)).toMatch(/is self-signed/);
    });

    it("a client certificate that is required with TLS 1.2", async () => {
      const good = await authority.issue({ names });
      const wants = { ca: authority.certPem, requestCert: true, maxVersion: "TLSv1.2" };
      expect(await wordsOf(`https://${await serve(good, wants)}`, { caPem: authority.certPem })).toMatch(
        /the server requires a client certificate/,
      );
    });

    it("a server with only old TLS versions", async () => {
      const good = await authority.issue({ names });
      const old = { minVersion: "TLSv1", maxVersion: "TLSv1.1", ciphers: "DEFAULT@SECLEVEL=0" };
      expect(await wordsOf(`https://${await serve(good, old)}`, { caPem: authority.certPem })).toMatch(
        /no TLS version in common/,
      );
    });
  });
});

describe("a gateway in front of Consul", () => {
  const page = (title: string) =>
    `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n<hr><center>nginx/1.24.0</center>\r\n</body>\r\n</html>\r\n`;
  const answer =
    (status: number, text: string): RequestListener =>
    (request, response) => {
      request.resume();
      response.writeHead(status, { server: "nginx/1.24.0", "content-type": "text/html" });
      response.end(text);
    };

  it.each([
    [502, "502 Bad Gateway", "It got no response from Consul."],
    [504, "504 Gateway Time-out", "It timed out waiting for Consul."],
    [403, "403 Forbidden", "It blocks Snapkeep. This has nothing to do with Consul's ACLs."],
    [401, "401 Authorization Required", "It requires a username and password"],
  ])("%i is reported with its title", async (status, title, help) => {
    const said = await wordsOf(await listen(createServer(answer(status, page(title)))));
    expect(said).toContain(`consul_error: Response from nginx/1.24.0 instead of Consul: ${title}. ${help}`);
    expect(said).not.toContain("<");
  });

  it("that requires a sign-in responds with 200 and a page", async () => {
    expect(await wordsOf(await listen(createServer(answer(200, page("Sign in to Example")))))).toBe(
      "consul_error: Response from nginx/1.24.0 instead of Consul: 200 Sign in to Example. It may require a sign-in, or this address belongs to another service.",
    );
  });

  it("that closes the connection during a snapshot isn't reported as unavailable", async () => {
    const address = await listen(createServer((request) => request.socket.destroy()));
    const take = async (client: ReturnType<typeof createConsulClient>) => {
      const limits = { firstByteTimeoutMs: 10_000, idleTimeoutMs: 10_000 };
      const signal = new AbortController().signal;
      const asked = client.getSnapshot({ datacenter: "dc1", stale: false, ...limits, signal });
      const waited = { datacenter: "dc1", address: undefined, token: undefined, elapsedMs: 60_000 };
      await asked.catch(async (error: unknown) => {
        throw await explainSnapshotNotStarted(client, error, waited);
      });
    };
    expect(await wordsOf(address, {}, take)).toMatch(
      /^consul_unreachable: The connection to \S+ was closed after 1 min, before the first byte of the snapshot\. .* a proxy in between timed out\.$/,
    );
  });

  it("that requires https on this port", async () => {
    const title = "400 The plain HTTP request was sent to HTTPS port";
    expect(await wordsOf(await listen(createServer(answer(400, page(title)))))).toMatch(
      /^consul_tls: .*https/,
    );
  });
});
