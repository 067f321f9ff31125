import { X509Certificate } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import tls from "node:tls";

/** Where Debian, Red Hat, SUSE and Alpine keep the CAs of the system. */
const systemFiles = [
  "/etc/ssl/certs/ca-certificates.crt",
  "/etc/pki/tls/certs/ca-bundle.crt",
  "/etc/ssl/ca-bundle.pem",
  "/etc/ssl/cert.pem",
];
const systemFolders = ["/etc/ssl/certs", "/etc/pki/tls/certs"];
const certificatePattern = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

export const findSystemCaFile = (): string | undefined =>
  process.env.SSL_CERT_FILE || systemFiles.find((file) => existsSync(file));

/**
 * Node's CAs, and those of the host's store, where Go finds them for the `consul` command. Each appears once. Expired
 * ones are left out: OpenSSL would prefer one to the renewed certificate that a server sends, while Go tries both.
 */
export function readHostCas(): string[] {
  const folders = process.env.SSL_CERT_DIR ? process.env.SSL_CERT_DIR.split(":") : systemFolders;
  const files = [process.env.NODE_EXTRA_CA_CERTS, findSystemCaFile(), ...folders.flatMap(listFiles)];
  const certificates = [
    ...listNodeCas(),
    ...files.filter((file) => file !== undefined).flatMap(readCertificates),
  ];
  return [...new Map(certificates.map((pem) => [pem.replace(/\s/g, ""), pem])).values()].filter(isUnexpired);
}

function isUnexpired(pem: string): boolean {
  try {
    return Date.parse(new X509Certificate(pem).validTo) > Date.now();
  } catch {
    // OpenSSL can't use a damaged certificate either.
    return false;
  }
}

/** Node's own CAs, what its flags have added, and the keychain of macOS. */
function listNodeCas(): readonly string[] {
  const keychain = process.platform === "darwin" ? tls.getCACertificates("system") : [];
  return [...tls.getCACertificates("default"), ...keychain];
}

function listFiles(folder: string): string[] {
  try {
    return readdirSync(folder).map((name) => path.join(folder, name));
  } catch {
    // No distribution has all of the folders.
    return [];
  }
}

function readCertificates(file: string): string[] {
  try {
    return statSync(file).isFile() ? (readFileSync(file, "latin1").match(certificatePattern) ?? []) : [];
  } catch {
    // A store can have dead links, and files that only root can read.
    return [];
  }
}
