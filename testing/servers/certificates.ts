import "reflect-metadata";
import * as x509 from "@peculiar/x509";
import { dayMs } from "#core/kernel/time/durations.ts";

export interface Issued {
  certPem: string;
  keyPem: string;
}

export interface IssuedBy extends Issued {
  name: string;
  signingKey: CryptoKey;
  /** Its certificate from before a renewal, with the same name and key. */
  expiredPem(): Promise<string>;
  /** Issues a server certificate for these names and dates. With `rsaBits`, it has an RSA key of that length. */
  issue(options: {
    names: x509.JsonGeneralNames;
    notBefore?: Date;
    notAfter?: Date;
    rsaBits?: number;
  }): Promise<Issued>;
}

const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
const rsaAlgorithm = { name: "RSASSA-PKCS1-v1_5", publicExponent: Uint8Array.of(1, 0, 1), hash: "SHA-256" };

/** A certificate authority that can also issue expired certificates, which `consul tls` refuses. With a parent, it is an intermediate one. */
export async function createAuthority(parent?: IssuedBy): Promise<IssuedBy> {
  const keys = await crypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const name = `CN=Test Authority ${crypto.randomUUID()}`;
  const certify = (notAfter: Date) =>
    x509.X509CertificateGenerator.create({
      subject: name,
      issuer: parent?.name ?? name,
      publicKey: keys.publicKey,
      signingKey: parent?.signingKey ?? keys.privateKey,
      signingAlgorithm: algorithm,
      notBefore: new Date(Date.now() - 30 * dayMs),
      notAfter,
      extensions: [new x509.BasicConstraintsExtension(true, 1, true)],
    });
  const ca = await certify(new Date(Date.now() + 30 * dayMs));
  return {
    name,
    expiredPem: async () => (await certify(new Date(Date.now() - dayMs))).toString("pem"),
    signingKey: keys.privateKey,
    certPem: ca.toString("pem"),
    keyPem: await toPem(keys.privateKey),
    async issue({ names, notBefore, notAfter, rsaBits }) {
      const keyAlgorithm = rsaBits === undefined ? algorithm : { ...rsaAlgorithm, modulusLength: rsaBits };
      const own = await crypto.subtle.generateKey(keyAlgorithm, true, ["sign", "verify"]);
      const certificate = await x509.X509CertificateGenerator.create({
        subject: "CN=server",
        issuer: name,
        publicKey: own.publicKey,
        signingKey: keys.privateKey,
        signingAlgorithm: algorithm,
        notBefore: notBefore ?? new Date(Date.now() - dayMs),
        notAfter: notAfter ?? new Date(Date.now() + dayMs),
        extensions: [new x509.SubjectAlternativeNameExtension(names)],
      });
      return { certPem: certificate.toString("pem"), keyPem: await toPem(own.privateKey) };
    },
  };
}

async function toPem(key: CryptoKey): Promise<string> {
  const pkcs8 = await crypto.subtle.exportKey("pkcs8", key);
  return x509.PemConverter.encode(pkcs8, "PRIVATE KEY");
}
