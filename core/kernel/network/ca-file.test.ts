import { rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { rootCertificates } from "node:tls";
import { afterEach, beforeEach, expect, it } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { caFileSetting, readCaFile } from "./ca-file.ts";

let folder: string;
beforeEach(() => {
  folder = makeTempFolder("snapkeep-ca-");
});
afterEach(() => removeTempFolder(folder));

it("without a file the usual CAs are trusted", () => {
  expect(readCaFile(undefined)).toBeUndefined();
  expect(readCaFile(caFileSetting.parse(undefined))).toBeUndefined();
});

it("a CA file is read again each time, with any line breaks", () => {
  const file = path.join(folder, "ca.pem");
  const [first = "", second = ""] = rootCertificates;
  writeFileSync(file, first);
  expect(readCaFile(file)).toBe(first);
  const windows = second.replaceAll("\n", "\r\n");
  writeFileSync(file, windows);
  expect(readCaFile(file)).toBe(windows);
});

it("a CA file that can't be used is named with the reason", () => {
  const file = path.join(folder, "ca.pem");
  writeFileSync(file, "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n");
  expect(() => readCaFile(file)).toThrow(`Can't use the CA file ${file}: it contains no PEM certificate.`);
  rmSync(file);
  expect(() => readCaFile(file)).toThrow(`Can't use the CA file ${file}: it doesn't exist.`);
  expect(() => readCaFile(folder)).toThrow("it is a folder.");
  expect(caFileSetting.safeParse("ca.pem").error?.issues[0]?.message).toMatch(/^Enter an absolute path/);
});
