import { expect, it } from "vitest";
import { toPlanChoice } from "../selection/selection.ts";
import {
  isKeyUsableInTransaction,
  isKeyUsableInUrlPath,
  shortenKeyPrefix,
  toKeyPath,
  toListPath,
} from "./keys.ts";

const bytes = (text: string) => Buffer.from(text);

it("knows which key names can be sent in a URL path", () => {
  for (const key of ["a", "a/", "a/b c", "ü", ".a/b.", "a/...", "%2F"])
    expect(isKeyUsableInUrlPath(bytes(key)), key).toBe(true);
  for (const key of ["", "/", "/a", "a//b", "a//", "a/../b", "./a", "a/."])
    expect(isKeyUsableInUrlPath(bytes(key)), key).toBe(false);
  expect(isKeyUsableInUrlPath(Buffer.from([0xff]))).toBe(true);
  expect([isKeyUsableInTransaction(Buffer.from([0xff])), isKeyUsableInTransaction(bytes("a//b"))]).toEqual([
    false,
    true,
  ]);
});

it("encodes each byte for a path", () => {
  expect(toKeyPath(bytes("a b/%/ü?#.~_-"))).toBe("/v1/kv/a%20b/%25/%C3%BC%3F%23.~_-");
  expect(toKeyPath(Buffer.from([0x61, 0x2f, 0xff, 0]))).toBe("/v1/kv/a/%FF%00");
});

it("lists the parent folder if a prefix can't be sent in a URL path", () => {
  const paths: [string, string][] = [
    ["", "/v1/kv/"],
    ["a/b", "/v1/kv/a/b"],
    ["a/", "/v1/kv/a/"],
    ["a//b", "/v1/kv/a/"],
    ["a//", "/v1/kv/a/"],
    ["/a", "/v1/kv/"],
    ["a/../b", "/v1/kv/a/"],
    ["a/.", "/v1/kv/a/"],
    ["a/.b", "/v1/kv/a/.b"],
  ];
  for (const [prefix, path] of paths) expect(toListPath(bytes(prefix)), prefix).toBe(path);
});

it("shortens a prefix that Consul rejects, up to all keys", () => {
  const shorter = (text: string) => shortenKeyPrefix(bytes(text)).toString();
  const steps: [string, string][] = [
    ["my ", "my"],
    ["a/b  ", "a/b"],
    ["a/50%20off", "a/"],
    ["a/%20/", "a/"],
    ["a/", ""],
    [" x", ""],
    [" ", ""],
  ];
  for (const [prefix, next] of steps) expect(shorter(prefix), prefix).toBe(next);
});

it("contains every selected key once", () => {
  const key = (text: string) => ({ keyId: bytes(text).toString("base64url") });
  const choice = toPlanChoice([
    { prefix: "a/" },
    { prefix: "a/b" },
    { prefix: "a/" },
    key("a/b/c"),
    key("b"),
    key("b"),
  ]);
  expect(choice.prefixes).toEqual(["a/"]);
  expect([...choice.keys]).toEqual(["b"]);
  expect(["a/x", "b", "bc", "a"].map(choice.wantsKey)).toEqual([true, true, false, false]);
  expect(() => toPlanChoice([{ keyId: "a=" }])).toThrow("Invalid key ID.");
});
