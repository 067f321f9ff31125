import { X509Certificate } from "node:crypto";
import { rootCertificates } from "node:tls";
import { expect, it } from "vitest";
import { reformatPastedPem } from "./tidy-pem.ts";

const [first = "", second = ""] = rootCertificates
  .slice(0, 2)
  .map((pem) => new X509Certificate(pem).toString());
const bundle = first + second;

it.each([
  ["a file", bundle],
  ["Windows", bundle.replaceAll("\n", "\r\n")],
  ["YAML", bundle.replace(/^/gm, "    ")],
  ["JSON", JSON.stringify(bundle)],
  ["one line", bundle.replaceAll("\n", " ")],
  ["a mail with empty lines", bundle.replaceAll("\n", "\n\n")],
])("reads two certificates from %s", (_, pasted) => {
  expect(reformatPastedPem(pasted)).toBe(bundle);
});

it("reads a certificate after the name of its setting", () => {
  expect(new X509Certificate(reformatPastedPem(`ca_pem = ${JSON.stringify(first)}`)).toString()).toBe(first);
});

it.each(["", "/etc/consul.d/ca.pem", first.slice(0, 60)])("leaves %j as it is", (text) => {
  expect(reformatPastedPem(text)).toBe(text);
});
