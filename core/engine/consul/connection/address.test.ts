import { describe, expect, it } from "vitest";
import { isAppError } from "#core/kernel/errors.ts";
import { parseConsulAddress } from "./address.ts";

describe("parsing an address", () => {
  it.each([
    ["https://gate.example.com/consul", false, "https://gate.example.com/consul"],
    ["http://gate.example.com:8080/team/consul/", false, "http://gate.example.com:8080/team/consul"],
    ["gate.example.com:8080/consul", true, "https://gate.example.com:8080/consul"],
    ["127.0.0.1:8500", false, "http://127.0.0.1:8500"],
    ["127.0.0.1:8500", true, "https://127.0.0.1:8500"],
    ["consul.example.com:80", false, "http://consul.example.com"],
    ["consul.example.com:443", true, "https://consul.example.com"],
    ["consul.example.com:443", false, "http://consul.example.com:443"],
    ["consul.example.com:80", true, "https://consul.example.com:80"],
    ["http://consul.example.com", false, "http://consul.example.com"],
    ["https://consul.example.com", false, "https://consul.example.com"],
    ["https://consul.example.com:8501", false, "https://consul.example.com:8501"],
    ["https://consul.example.com:8501/", false, "https://consul.example.com:8501"],
    ["HTTPS://Consul.Example.com:8501", false, "https://consul.example.com:8501"],
    ["[::1]:8500", false, "http://[::1]:8500"],
    ["https://[fd00::11]:8501", false, "https://[fd00::11]:8501"],
    ["  127.0.0.1:8500 \n", false, "http://127.0.0.1:8500"],
  ])("%j (CONSUL_HTTP_SSL %s) is %s", (text, forceTls, origin) => {
    const address = parseConsulAddress(text, forceTls);
    expect(address.base).toBe(origin);
    expect(address.tls).toBe(origin.startsWith("https:"));
    expect(address.socketPath).toBeNull();
    expect(address.text).toBe(text.trim().replace("HTTPS", "https"));
  });

  it.each([
    '"https://consul.example.com:8501"',
    "'https://consul.example.com:8501'",
    "` https://consul.example.com:8501 `",
  ])("%s loses the quotes of an env file", (text) => {
    const address = parseConsulAddress(text);
    expect(address).toMatchObject({
      base: "https://consul.example.com:8501",
      text: "https://consul.example.com:8501",
    });
  });

  it("an explicit scheme overrides CONSUL_HTTP_SSL", () => {
    expect(parseConsulAddress("http://a:1", true).tls).toBe(false);
    expect(parseConsulAddress("https://a:1", false).tls).toBe(true);
  });

  it.each([
    ["10.0.3.11", false, "http://10.0.3.11:8500"],
    ["10.0.3.11", true, "https://10.0.3.11:8501"],
    ["[::1]", false, "http://[::1]:8500"],
  ])(
    "%j, typed without scheme and port, is taken to mean Consul's default port: %3$s",
    (text, tls, origin) => {
      expect(parseConsulAddress(text, tls).base).toBe(origin);
    },
  );

  it("a unix socket has a path, and uses no TLS", () => {
    expect(parseConsulAddress("unix:///run/consul/http.sock", true)).toEqual({
      text: "unix:///run/consul/http.sock",
      base: "http://localhost",
      host: "localhost",
      tls: false,
      socketPath: "/run/consul/http.sock",
    });
  });
});

describe("an invalid address is rejected with an error that contains it and its field", () => {
  it.each([
    ["", "use a format like"],
    ["   ", "use a format like"],
    ["::1", "put the IPv6 address in brackets"],
    ["http://fd00::11:8500", "put the IPv6 address in brackets"],
    ["http://a:8500,http://b:8500", "more than one address"],
    ["a b:8500", "use a format like"],
    ["host:99999", "use a format like"],
    ["host:port", "use a format like"],
    ["http://", "use a format like"],
    ["unix://run/consul.sock", "absolute path"],
    ["unix://", "absolute path"],
    ["host:8500/v1", "remove /v1 and everything after it"],
    ["http://gate/consul/v1/", "remove /v1 and everything after it"],
    ["http://host:8500/ui/dc1/services", "remove /ui/dc1/services and everything after it"],
    ["ftp://host", "doesn't support ftp://"],
    ["tcp://10.0.3.11:8500", "doesn't support tcp://. Use http:// or https://"],
    ["TCP://10.0.3.11:8500", "doesn't support tcp://"],
  ])("%j: %s", (text, words) => {
    try {
      parseConsulAddress(text);
    } catch (error) {
      if (!isAppError(error)) throw error;
      expect(error.code).toBe("invalid_input");
      expect(error.field).toBe("addresses");
      expect(error.userMessage).toContain(words);
      expect(error.userMessage).toContain(JSON.stringify(text));
      return;
    }
    expect.unreachable(`${text} was taken`);
  });
});

it.each([
  "http://ops:hunter2@host:8500",
  "ops:hunter2@host:8500",
  "https://ops:hun/ter2@host",
  "https://ops:hun@ter2@host",
  '"http://ops:hunter2@host"',
  "tcp://ops:hunter2@host",
])("%s is refused without its password", (text) => {
  try {
    parseConsulAddress(text);
  } catch (error) {
    if (!isAppError(error)) throw error;
    expect(error.userMessage).toMatch(/^Invalid address .*…@host.*: .*(?:CONSUL_HTTP_AUTH|support tcp)/);
    expect(error.userMessage).not.toMatch(/ops|hun|ter2/);
    return;
  }
  expect.unreachable("it was taken");
});

it.each([
  ["http://host:8500/v1/snapshot?token=hunter2", '"http://host:8500/v1/snapshot?…": remove the parameters'],
  ["host:8500/#hunter2", '"host:8500/#…": remove everything from the ? or # on'],
  ["unix:///run/c.sock?token=hunter2", '"unix:///run/c.sock?…"'],
  ["http://host/v1/snapshot%3Ftoken=hunter2", '%3Ftoken=…"'],
  ["tcp://host?a=hunter2", '"tcp://host?…": Consul'],
  ["host:port?a=hunter2", '"host:port?…": use a format like'],
  ["http://ops:hunter2@host?token=hunter2", '"http://…@host?…"'],
  ["http://ops:hun?ter2@host", '"http://…"'],
  ["http://host?token=hun@ter2", '"http://…"'],
])("%s is refused without its query", (text, expectedText) => {
  expect(() => parseConsulAddress(text)).toThrow(expectedText);
});
