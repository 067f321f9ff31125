import { describe, expect, it } from "vitest";
import { readEnv } from "../env.ts";
import { createProxyChoice, readProxies } from "./proxies.ts";

const proxy = "http://proxy.example.com:3128";
const choiceOf = (variables: Record<string, string>) => createProxyChoice(readProxies(readEnv(variables)));
const chosen = (variables: Record<string, string>, target: string) =>
  choiceOf(variables)(new URL(target))?.origin ?? null;

describe("the proxy for an address is the same as in Go", () => {
  it.each([
    ["http://consul.example.com:8500", { HTTP_PROXY: proxy }, proxy],
    ["https://consul.example.com:8501", { HTTPS_PROXY: proxy }, proxy],
    ["https://consul.example.com:8501", { HTTP_PROXY: proxy }, null],
    ["http://consul.example.com:8500", { HTTPS_PROXY: proxy }, null],
    ["http://consul.example.com:8500", { HTTP_PROXY: "proxy.example.com:3128" }, proxy],
    ["http://consul.example.com:8500", { http_proxy: proxy }, proxy],
    ["http://consul.example.com:8500", { http_proxy: "http://other", HTTP_PROXY: proxy }, proxy],
    ["http://localhost:8500", { HTTP_PROXY: proxy }, null],
    ["http://127.8.0.1:8500", { HTTP_PROXY: proxy }, null],
    ["http://[::1]:8500", { HTTP_PROXY: proxy }, null],
  ])("%s with %j: %s", (target, variables, expected) => {
    expect(chosen(variables as Record<string, string>, target)).toBe(expected);
  });
});

// Each line was tried with golang.org/x/net/http/httpproxy.
describe("NO_PROXY excludes the same addresses as in Go", () => {
  it.each([
    ["*", "consul.example.com", true],
    ["example.com", "consul.example.com", true],
    ["example.com", "example.com", true],
    ["example.com", "badexample.com", false],
    [".example.com", "consul.example.com", true],
    [".example.com", "example.com", false],
    ["*.example.com", "consul.example.com", true],
    ["*.example.com", "example.com", false],
    ["EXAMPLE.com", "Consul.example.COM", true],
    ["other.com, example.com", "consul.example.com", true],
    ["other.com example.com", "consul.example.com", false],
    ["example.com:8500", "consul.example.com", true],
    ["example.com:8501", "consul.example.com", false],
    ["10.0.0.0/8", "10.1.2.3", true],
    ["10.0.0.0/8", "11.1.2.3", false],
    ["10.0.0.0/8", "consul.example.com", false],
    ["10.1.2.3", "10.1.2.3", true],
    ["10.1.2.3:8500", "10.1.2.3", true],
    ["10.1.2.3:1", "10.1.2.3", false],
    ["10.1", "10.1.2.3", false],
    ["fd00::/8", "[fd00::11]", true],
    ["fd00::11", "[fd00::11]", true],
    ["fd00::11", "[fd00::12]", false],
    ["[fd00::11]:8500", "[fd00::11]", true],
    ["", "consul.example.com", false],
    [",,", "consul.example.com", false],
  ])("%j for %s: %s", (noProxy, host, isLeftOut) => {
    const variables = { HTTP_PROXY: proxy, NO_PROXY: noProxy };
    expect(chosen(variables, `http://${host}:8500`)).toBe(isLeftOut ? null : proxy);
  });
});

it("an invalid proxy is reported when it is needed, by its variable and without its password", () => {
  const choose = choiceOf({ HTTPS_PROXY: "socks5://ops:hunter2@proxy:1080" });
  expect(choose(new URL("https://127.0.0.1:8501"))).toBeNull();
  expect(() => choose(new URL("https://consul.example.com"))).toThrow(/^HTTPS_PROXY must be [^@]*$/);
});

it.each(["CORP\\ada:secret", "ada:12#secret", "ada:a/secret", "ada:?secret"])(
  "explains how to write %s, and doesn't take the username for the proxy",
  (credentials) => {
    const choose = createProxyChoice({ http: null, https: `http://${credentials}@proxy.test`, noProxy: "" });
    expect(() => choose(new URL("https://s3.test"))).toThrow(/^(?!.*secret).*as %5C/);
  },
);
