import {
  copyFileSync,
  mkdirSync,
  renameSync,
  symlinkSync,
  unlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { type ConsulCertificates, createConsulCertificates } from "#testing/consul/consul-tls.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { waitFor } from "#testing/wait-for.ts";
import { type ConsulClient, createConsulClient } from "../client.ts";
import { followConnectionFromEnv, type RenewedConnection } from "./renewal.ts";

let folder: string;
let certificates: ConsulCertificates;
let others: ConsulCertificates;
/** Wants a client certificate of `certificates`, and a token. */
let consul: SingleServer;
const at = (...parts: string[]) => path.join(folder, ...parts);

beforeAll(async () => {
  folder = makeTempFolder("snapkeep-renewal-");
  [certificates, others] = await Promise.all([createConsulCertificates(), createConsulCertificates()]);
  consul = await startConsulServer({ dev: true, acl: true, tls: { certificates, verifyIncoming: true } });
});
afterAll(async () => {
  await consul?.stop();
  certificates?.remove();
  others?.remove();
  removeTempFolder(folder);
});

/** Replaces a file by renaming, as Vault's agent does. */
function replace(name: string, text: string): void {
  writeFileSync(at("new"), text);
  settle(at("new"));
  renameSync(at("new"), at(name));
}
/** Files written within the last second may be incomplete, so the client waits. The test skips that. */
const settle = (file: string) =>
  utimesSync(file, new Date(Date.now() - 60_000), new Date(Date.now() - 60_000));

function start(variables: Record<string, string>): { renewed: RenewedConnection; client: ConsulClient } {
  const renewed = followConnectionFromEnv(readEnv(variables));
  if (renewed === null) throw new Error("There is no address.");
  return { renewed, client: createConsulClient(renewed.read, createTargetPolicy(true)) };
}
const problemOf = (renewed: RenewedConnection, words: RegExp | null) =>
  waitFor(`the problem ${words}`, async () => {
    renewed.read();
    const problem = renewed.getProblem();
    return (words === null ? problem === null : words.test(problem ?? "")) ? true : null;
  });

describe("a token file", () => {
  it("is read again after it was renewed, by the existing client", async () => {
    const rules = 'key_prefix "" { policy = "read" }';
    const [first, second] = [
      await createToken(consul.target(), "first", rules),
      await createToken(consul.target(), "second", rules),
    ];
    replace("token", `${first}\n`);
    const { renewed, client } = start({
      CONSUL_HTTP_ADDR: consul.server.httpAddress,
      CONSUL_HTTP_TOKEN_FILE: at("token"),
    });
    const policy = async () => {
      const self = (await client.getJson("/v1/acl/token/self")) as { Description: string };
      return self.Description;
    };
    expect(await policy()).toBe("first");
    replace("token", `${second}\n`);
    await waitFor("the second token", async () => ((await policy()) === "second" ? true : null));

    writeFileSync(at("token"), "");
    settle(at("token"));
    await problemOf(
      renewed,
      /^CONSUL_HTTP_TOKEN_FILE: the file is empty\. Snapkeep keeps using the previous credentials\.$/,
    );
    expect(await policy()).toBe("second");
    unlinkSync(at("token"));
    await problemOf(renewed, /can't read the file: ENOENT/);
    expect(await policy()).toBe("second");
    replace("token", first);
    await problemOf(renewed, null);
    expect(await policy()).toBe("first");
    await client.close();
  });
});

describe("a client certificate", () => {
  /** Two links into a folder that is a link itself, as in a Kubernetes secret. */
  function mount(name: string, from: ConsulCertificates, keyFrom = from): void {
    mkdirSync(at(name));
    copyFileSync(from.client.certPath, at(name, "tls.crt"));
    copyFileSync(keyFrom.client.keyPath, at(name, "tls.key"));
    for (const file of ["tls.crt", "tls.key"]) settle(at(name, file));
    symlinkSync(name, at("next"));
    renameSync(at("next"), at("current"));
  }

  it("is read again when its link changes, and ignored without its key", async () => {
    mount("one", others);
    const { renewed, client } = start({
      CONSUL_HTTP_ADDR: consul.server.httpsAddress ?? "",
      CONSUL_HTTP_TOKEN: consul.managementToken ?? "",
      CONSUL_CACERT: certificates.ca.certPath,
      CONSUL_CLIENT_CERT: at("current", "tls.crt"),
      CONSUL_CLIENT_KEY: at("current", "tls.key"),
    });
    await expect(client.getJson("/v1/status/leader")).rejects.toMatchObject({
      code: /^consul_(?:tls|unreachable)$/,
    });
    mount("two", certificates);
    await waitFor("the good certificate", () => client.getJson("/v1/status/leader"));

    mount("three", others, certificates);
    await problemOf(renewed, /^CONSUL_CLIENT_KEY doesn't match the certificate/);
    mount("four", certificates);
    writeFileSync(at("four", "tls.crt"), certificates.client.certPem.slice(0, 300));
    settle(at("four", "tls.crt"));
    await problemOf(renewed, /^CONSUL_CLIENT_CERT: the file doesn't contain a complete PEM certificate/);
    expect(await client.getJson("/v1/status/leader")).toBe(consul.server.serverAddress);
    mount("five", certificates);
    await problemOf(renewed, null);
    await client.close();
  });
});
