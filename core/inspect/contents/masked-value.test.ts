import { expect, it } from "vitest";
import { createFingerprinter } from "#core/engine/archive/thread/index.ts";
import { maskText, shownValueBytesMax } from "./contract.ts";
import { maskValue } from "./masked-value.ts";

const fingerprintOf = createFingerprinter("a key");

function mask(value: string | Buffer) {
  const masked = maskValue(Buffer.from(value), fingerprintOf);
  if (masked === null) throw new Error("Nothing was masked.");
  return { ...masked, bytes: Buffer.from(masked.maskedBase64, "base64") };
}

it("a value without a secret isn't masked", () => {
  expect(maskValue(Buffer.from("timeout: 5"), fingerprintOf)).toBeNull();
});

it("equal secrets have equal fingerprints, and a mask doesn't tell a secret's length", () => {
  const { bytes, masks, secrets } = mask("größe: 1\npassword: à\ntoken: a much longer one\nsecret: à");
  expect(bytes.toString()).toBe(`größe: 1\npassword: ${maskText}\ntoken: ${maskText}\nsecret: ${maskText}`);
  expect(masks.map(({ offset }) => bytes.toString("utf8", offset, offset + 24))).toEqual(
    Array(3).fill(maskText),
  );
  const [first, second, third] = masks.map(({ fingerprint }) => fingerprint);
  expect([first === second, first === third, secrets]).toEqual([false, true, 3]);
});

it("a secret of several lines keeps their number, and its fingerprints don't depend on the line ends", () => {
  const text = "secret: |\n  one\n  two\nport: 1";
  expect(mask(text)).toMatchObject({
    secrets: 1,
    bytes: Buffer.from(`secret: |\n  ${maskText}\n  ${maskText}\nport: 1`),
  });
  const listFingerprints = (value: string) => mask(value).masks.map(({ fingerprint }) => fingerprint);
  expect(listFingerprints(text.replaceAll("\n", "\r\n"))).toEqual(listFingerprints(text));
});

it.each([
  ["Latin-1", "latin1", "# für\n"],
  ["binary data", "latin1", "\0\x01\xff\n"],
  ["UTF-16", "utf16le", "\ufeff"],
] as const)("a secret is masked in %s, and the other bytes stay", (_, encoding, start) => {
  const encode = (text: string) => Buffer.from(text, encoding);
  expect(mask(encode(`${start}password=hunter2\nä`)).bytes).toEqual(
    Buffer.concat([encode(`${start}password=`), Buffer.from(maskText), encode("\nä")]),
  );
});

it("a secret at the cut isn't shown in part", () => {
  const start = `${"#".repeat(shownValueBytesMax - 20)}\nredis://ada:`;
  const { bytes, isCut, masks } = mask(`${start}hunter2-and-more@cache`);
  expect([bytes.toString() === start, isCut, masks]).toEqual([true, true, []]);
});
