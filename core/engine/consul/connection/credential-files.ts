import { createPrivateKey, X509Certificate } from "node:crypto";
import { readdirSync, statSync } from "node:fs";
import path from "node:path";
import type { Env } from "#core/kernel/env.ts";
import { AppError, toErrorMessage } from "#core/kernel/errors.ts";
import { readTextFile } from "#core/kernel/files/text-file.ts";

export const isPemText = (value: string): boolean => value.includes("-----BEGIN");

function createUnusableFileError(userMessage: string, cause?: unknown): AppError {
  return new AppError("invalid_input", userMessage, { cause });
}

/** A value that is itself a PEM text is used directly, as in Consul's own tools. */
export function readPem(variable: string, value: string | undefined): string {
  if (value === undefined) return "";
  return isPemText(value) ? value : readTextFile(variable, value);
}

/** Certificate and key can be in one file. Screens must not show the key. */
export function stripPrivateKey(text: string): string {
  const blocks = text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\r?\n?/g);
  return text.includes("PRIVATE KEY-----") ? (blocks ?? []).join("") : text;
}

/** Like Consul, with the folders below; a link to a file counts, as in a mounted secret. */
export function listCredentialFiles(folder: string, variable = "CONSUL_CAPATH"): string[] {
  try {
    return readdirSync(folder, { recursive: true, encoding: "utf8" })
      .map((name) => path.join(folder, name))
      .filter((file) => statSync(file).isFile())
      .sort();
  } catch (cause) {
    const why = toErrorMessage(cause);
    throw createUnusableFileError(`${variable}: can't read the folder: ${why}.`, cause);
  }
}

/** @throws AppError if there is no certificate. Otherwise, TLS would silently trust the system's CAs. */
export function readCa(env: Env): string {
  if (env.CONSUL_CACERT !== undefined) return readCaFromFile("CONSUL_CACERT", env.CONSUL_CACERT);
  return env.CONSUL_CAPATH === undefined ? "" : readCaFromFolder("CONSUL_CAPATH", env.CONSUL_CAPATH);
}

/** @param variable the variable with the file's path, for the error message. */
export function readCaFromFile(variable: string, file: string): string {
  const text = readPem(variable, file);
  if (text.includes("-----BEGIN CERTIFICATE-----")) return stripPrivateKey(text);
  throw createUnusableFileError(`${variable}: the file doesn't contain a PEM certificate.`);
}

export function readCaFromFolder(variable: string, folder: string): string {
  const certificates = listCredentialFiles(folder, variable)
    .map((file) => readTextFile(variable, file))
    .filter((text) => text.includes("-----BEGIN CERTIFICATE-----"));
  if (certificates.length > 0) return certificates.map(stripPrivateKey).join("\n");
  throw createUnusableFileError(`${variable}: the folder doesn't contain a PEM certificate.`);
}

type TlsTexts = { ca: string; clientCert: string; clientKey: string };
const variables: TlsTexts = {
  ca: "CONSUL_CACERT or CONSUL_CAPATH",
  clientCert: "CONSUL_CLIENT_CERT",
  clientKey: "CONSUL_CLIENT_KEY",
};

/**
 * Checks that certificates and key are complete and match. Between two writes of a renewal, they may not.
 * @throws AppError with the name of the setting.
 */
export function assertCompletePem(pem: TlsTexts, names = variables): void {
  assertCertificates(names.ca, pem.ca);
  assertCertificates(names.clientCert, pem.clientCert);
  if (pem.clientKey === "") return;
  try {
    const key = createPrivateKey(pem.clientKey);
    if (pem.clientCert === "" || new X509Certificate(pem.clientCert).checkPrivateKey(key)) return;
  } catch (cause) {
    throw createUnusableFileError(`${names.clientKey}: the file doesn't contain a complete PEM key.`, cause);
  }
  throw createUnusableFileError(`${names.clientKey} doesn't match the certificate in ${names.clientCert}.`);
}

function assertCertificates(variable: string, text: string): void {
  const parts = text.split(/(?=-----BEGIN )/).filter(isPemText);
  try {
    if (parts.length === 0 && text !== "") throw new Error("no PEM");
    for (const part of parts) new X509Certificate(part);
  } catch (cause) {
    throw createUnusableFileError(`${variable}: the file doesn't contain a complete PEM certificate.`, cause);
  }
}
