import { describe, expect, it } from "vitest";
import { isAppError, toPublicError } from "../errors.ts";
import { createSecretBox } from "./secret-box.ts";

const key = "a-master-key-of-at-least-32-characters";
const box = createSecretBox(key);
const context = "cluster:c-1:token";

function refusal(work: () => unknown): string {
  try {
    work();
  } catch (error) {
    if (isAppError(error)) return `${error.code}: ${toPublicError(error, "req-1").message}`;
    throw error;
  }
  return "opened";
}
const doesNotOpen = /^internal: Can't decrypt a stored secret/;

describe("an encrypted secret", () => {
  it.each(["", "s3cr3t", "schlüssel 🔑", "x".repeat(100_000)])("decrypts to the original value", (plain) => {
    expect(box.decrypt(box.encrypt(plain, context), context)).toBe(plain);
  });

  it("opens in another process that has the same key", () => {
    expect(createSecretBox(key).decrypt(box.encrypt("s3cr3t", context), context)).toBe("s3cr3t");
  });

  it("doesn't contain its text, and differs from another one with the same text", () => {
    const [first, second] = [box.encrypt("s3cr3t", context), box.encrypt("s3cr3t", context)];
    expect(first).not.toBe(second);
    const bytes = Buffer.from(first.slice(3), "base64url");
    expect(bytes.includes("s3cr3t")).toBe(false);
  });

  it("doesn't open with another key", () => {
    const other = createSecretBox(`${key}.`);
    expect(refusal(() => other.decrypt(box.encrypt("s3cr3t", context), context))).toMatch(doesNotOpen);
  });

  it("doesn't open in another row", () => {
    const encrypted = box.encrypt("s3cr3t", context);
    for (const elsewhere of ["cluster:c-2:token", "cluster:c-1:clientKey", ""]) {
      expect(refusal(() => box.decrypt(encrypted, elsewhere))).toMatch(doesNotOpen);
    }
  });

  it("doesn't open with a flipped bit, if it is cut short, or with another version", () => {
    const encrypted = box.encrypt("s3cr3t", context);
    const bytes = Buffer.from(encrypted.slice(3), "base64url");
    for (let bit = 0; bit < bytes.length * 8; bit += 1) {
      const changed = Buffer.from(bytes);
      const at = bit >> 3;
      changed[at] = (changed[at] ?? 0) ^ (1 << (bit & 7));
      expect(refusal(() => box.decrypt(`v1.${changed.toString("base64url")}`, context))).toMatch(doesNotOpen);
    }
    for (let length = 0; length < bytes.length; length += 1) {
      const cut = bytes.subarray(0, length).toString("base64url");
      expect(refusal(() => box.decrypt(`v1.${cut}`, context))).toMatch(doesNotOpen);
    }
    expect(refusal(() => box.decrypt(`v2.${encrypted.slice(3)}`, context))).toMatch(doesNotOpen);
  });
});

describe("a signature", () => {
  it("depends on the key, the purpose and the text", () => {
    const signature = box.sign("ticket", "t-1");
    expect(signature).toMatch(/^[0-9a-f]{64}$/);
    expect(box.sign("ticket", "t-1")).toBe(signature);
    const others = [
      box.sign("ticket", "t-2"),
      box.sign("auth", "t-1"),
      createSecretBox(`${key}.`).sign("ticket", "t-1"),
    ];
    expect(new Set([signature, ...others]).size).toBe(4);
  });
});
