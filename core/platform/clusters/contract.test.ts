import { X509Certificate } from "node:crypto";
import { rootCertificates } from "node:tls";
import { expect, it } from "vitest";
import { clusterInput } from "./contract.ts";

const bundle = rootCertificates.slice(0, 2).join("\n");
const parse = (text: string): string => clusterInput.shape.caPem.parse(text) ?? "";
const fingerprints = (pem: string): string[] =>
  (pem.match(/^-----BEGIN.*?END CERTIFICATE-----$/gms) ?? []).map(
    (one) => new X509Certificate(one).fingerprint,
  );

it.each([
  ["with the indentation of a YAML file", bundle.replace(/^/gm, "    ")],
  ["as one line", bundle.replaceAll("\n", " ")],
  ["with carriage returns", bundle.replaceAll("\n", "\r")],
])("reads certificates that were pasted %s", (_, pasted) => {
  expect(fingerprints(parse(pasted))).toEqual(fingerprints(bundle));
});

it("keeps valid certificates as they are, so that saving them again is no change", () => {
  const valid = `  Issuer: a comment\n${bundle}\n`.replaceAll("\n", "\r\n");
  expect(parse(valid)).toBe(valid);
});
