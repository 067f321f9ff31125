import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { connect, createServer, rootCertificates } from "node:tls";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { createAuthority, type IssuedBy } from "#testing/servers/certificates.ts";
import { readHostCas } from "./host-cas.ts";
import { diagnoseTlsFault } from "./tls-faults.ts";

const root = await createAuthority();
const issuing = await createAuthority(root);
const sibling = await createAuthority(root);
const inFile = await createAuthority();
const inFolder = await createAuthority(root);
const extra = await createAuthority();
const renewed = await createAuthority(inFile);

const folder = makeTempFolder("snapkeep-trust-");
const at = (name: string): string => path.join(folder, name);
const damaged = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----";
mkdirSync(at("certs/java"), { recursive: true });
symlinkSync(at("removed.pem"), at("certs/dead.0"));
writeFileSync(at("certs/company.pem"), inFolder.certPem);
writeFileSync(at("certs/old.pem"), await renewed.expiredPem());
writeFileSync(at("bundle.crt"), `# Société\n${damaged}\n${inFile.certPem}`);
writeFileSync(at("extra.pem"), `\uFEFF${extra.certPem.replaceAll("\n", "\r\n")}`);
vi.stubEnv("SSL_CERT_FILE", at("bundle.crt"));
vi.stubEnv("SSL_CERT_DIR", `${at("missing")}:${at("certs")}`);
vi.stubEnv("NODE_EXTRA_CA_CERTS", at("extra.pem"));
// The module keeps the host's CAs, and another test may have loaded it. The query gives this one its own copy.
const ownCopy = "./trust.ts?own";
const { markErrorAsCaMismatch: noteOtherCa, loadSecureContext }: typeof import("./trust.ts") = await import(
  ownCopy
);
afterAll(() => {
  vi.unstubAllEnvs();
  removeTempFolder(folder);
});

type Row = {
  signer?: IssuedBy;
  ca?: IssuedBy;
  name?: string;
  notAfter?: Date;
  rsaBits?: number;
  hasClientCert?: true;
};

it.each<[string, Row, string]>([
  ["its issuing CA is set", { ca: issuing }, "trusted"],
  ["its root is set", { ca: root }, "trusted"],
  ["another CA of its root is set", { ca: sibling }, "other_ca"],
  ["an unrelated CA is set", { ca: extra }, "other_ca"],
  ["it has another name", { ca: issuing, name: "other.test" }, "other_name"],
  ["it has expired", { ca: issuing, notAfter: new Date(Date.now() - 60_000) }, "expired"],
  ["its RSA key has 2048 bits", { ca: issuing, rsaBits: 2048 }, "trusted"],
  ["its RSA key has 1024 bits", { ca: issuing, rsaBits: 1024 }, "short_key"],
  ["the host doesn't know its CA", {}, "unknown_ca"],
  ["its CA is in the host's file", { signer: inFile }, "trusted"],
  ["its issuing CA is in the host's folder", { signer: inFolder }, "trusted"],
  ["the host has its root, and its issuing CA from before a renewal", { signer: renewed }, "trusted"],
  ["its CA is in NODE_EXTRA_CA_CERTS", { signer: extra }, "trusted"],
  ["the host has its CA, and the client a certificate", { signer: inFile, hasClientCert: true }, "trusted"],
  ["the host has its CA, but another one is set", { signer: inFile, ca: issuing }, "other_ca"],
])("judges a certificate if %s", async (_, row, expected) => {
  const { signer = issuing, ca, name = "server.test", hasClientCert, ...options } = row;
  const { certPem, keyPem: key } = await signer.issue({ names: [{ type: "dns", value: name }], ...options });
  const server = createServer({ cert: `${certPem}\n${signer.certPem}`, key, ciphers: "DEFAULT@SECLEVEL=1" });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const socket = connect({
    host: "127.0.0.1",
    port: (server.address() as AddressInfo).port,
    servername: "server.test",
    secureContext: loadSecureContext({ ca: ca?.certPem, ...(hasClientCert && { cert: certPem, key }) }),
  });
  onTestFinished(() => {
    socket.end();
    server.close();
  });
  const result = await once(socket, "secureConnect").then(
    () => "trusted",
    (error: Error) => {
      noteOtherCa(error, ca?.certPem);
      return diagnoseTlsFault(error)?.problem;
    },
  );
  expect(result).toBe(expected);
});

it("names a client key that is too short", async () => {
  const { certPem: cert, keyPem: key } = await issuing.issue({ names: [], rsaBits: 1024 });
  const fault = await Promise.try(() => loadSecureContext({ ca: issuing.certPem, cert, key })).catch(
    diagnoseTlsFault,
  );
  expect(fault).toMatchObject({ problem: "short_client_key" });
});

it("keeps Node's own CAs, and loads the host's only once", () => {
  const withoutSpaces = (pem: string) => pem.replace(/\s/g, "");
  const valid = rootCertificates.filter((pem) => new Date(new X509Certificate(pem).validTo) > new Date());
  expect(readHostCas().map(withoutSpaces)).toEqual(expect.arrayContaining(valid.map(withoutSpaces)));
  expect(loadSecureContext({ ca: "" })).toBe(loadSecureContext());
});
