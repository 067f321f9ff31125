import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { isAbsolute } from "node:path";
import { z } from "zod";
import { AppError } from "../errors.ts";
import { decodeText } from "../files/text-file.ts";

/**
 * The setting `caFile` of every connection to a server with a certificate from a company's own CA. It is a
 * path, not the certificate's text, so that a renewed file is used immediately.
 */
export const caFileSetting = z
  .string()
  .trim()
  .max(4_000)
  .refine(
    (file) => file === "" || isAbsolute(file),
    "Enter an absolute path, e.g. /etc/ssl/certs/company.pem",
  )
  .default("");

/**
 * Reads the option `ca` of a TLS connection. With a file, only the CAs in it are trusted.
 * @returns undefined without a file: the usual CAs are trusted.
 * @throws AppError `invalid_input` with the file and what is wrong with it.
 */
export function readCaFile(file: string | undefined): string | undefined {
  if (file === undefined || file === "") return undefined;
  const createCaFileError = (why: string, cause?: unknown) =>
    new AppError("invalid_input", `Can't use the CA file ${file}: ${why}.`, { field: "caFile", cause });
  let pem: string;
  try {
    pem = decodeText(readFileSync(file));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw createCaFileError(reasons[code ?? ""] ?? `it can't be read (${code})`, error);
  }
  try {
    new X509Certificate(pem);
    return pem;
  } catch (error) {
    throw createCaFileError("it contains no PEM certificate", error);
  }
}

const reasons: Record<string, string> = {
  ENOENT: "it doesn't exist",
  EACCES: "Snapkeep has no permission to read it",
  EISDIR: "it is a folder",
};
