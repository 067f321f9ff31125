import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { readConnectionFromEnv } from "./environment.ts";

const pem = (name: string, kind = "CERTIFICATE") =>
  `-----BEGIN ${kind}-----\n${name}\n-----END ${kind}-----\n`;
let folder: string;
const at = (...parts: string[]) => path.join(folder, ...parts);

beforeAll(() => {
  folder = makeTempFolder("snapkeep-env-");
  writeFileSync(at("token"), "from-file\n");
  writeFileSync(at("empty"), "\n");
  writeFileSync(at("ca.pem"), pem("ca"));
  writeFileSync(at("key.pem"), pem("key", "EC PRIVATE KEY"));
  writeFileSync(at("both.pem"), `${pem("key", "EC PRIVATE KEY")}${pem("cert")}${pem("intermediate")}`);
  mkdirSync(at("cas", "more"), { recursive: true });
  writeFileSync(at("cas", "b.pem"), pem("b"));
  writeFileSync(at("cas", "more", "c.pem"), pem("c"));
  writeFileSync(at("cas", "README"), "not a certificate");
  symlinkSync("../ca.pem", at("cas", "a.pem"));
  mkdirSync(at("none"));
});
afterAll(() => removeTempFolder(folder));

const addr = { CONSUL_HTTP_ADDR: "127.0.0.1:8500" };
const read = (source: Record<string, string>) => readConnectionFromEnv(readEnv({ ...addr, ...source }));

function refusal(source: Record<string, string>): string {
  try {
    read(source);
  } catch (error) {
    if (!isAppError(error)) throw error;
    return `${error.code}: ${error.userMessage}`;
  }
  return "taken";
}

describe("CONSUL_* variables work as for the consul command", () => {
  it("there is no connection without an address", () => {
    expect(readConnectionFromEnv(readEnv({ CONSUL_HTTP_TOKEN: "t" }))).toBeNull();
  });

  it("with only an address, there is no token or certificate, and TLS verification is on", () => {
    expect(read({})).toEqual({
      addresses: ["http://127.0.0.1:8500"],
      token: null,
      httpAuth: null,
      caPem: "",
      clientCertPem: "",
      clientKeyPem: "",
      tlsServerName: "",
      tlsVerify: true,
      proxies: { http: null, https: null, noProxy: "" },
    });
  });

  // How Windows, PowerShell, editors and env files change a token or an address.
  it.each([
    ["a UTF-8 byte order mark", Buffer.from("\ufefffrom-file\r\n")],
    ["UTF-16 as PowerShell writes it", Buffer.from("\ufefffrom-file\r\n", "utf16le")],
    ["UTF-16 without a mark", Buffer.from("from-file\n", "utf16le")],
    ["UTF-16 the other way round", Buffer.from("\ufefffrom-file\n", "utf16le").swap16()],
    ["quotes", Buffer.from('"from-file"\n')],
  ])("reads a token file with %s", (_what, bytes) => {
    writeFileSync(at("odd"), bytes);
    expect(read({ CONSUL_HTTP_TOKEN_FILE: at("odd") })?.token).toBe("from-file");
  });

  it.each(['{"SecretID": "hunter2"}', "AccessorID: a\nSecretID: hunter2", "hunter2 hunter2", "hünter2"])(
    "rejects a token file that contains %j, without repeating it",
    (text) => {
      writeFileSync(at("more"), text);
      expect(refusal({ CONSUL_HTTP_TOKEN_FILE: at("more") })).toBe(
        "invalid_input: CONSUL_HTTP_TOKEN_FILE: the file must contain only a token.",
      );
    },
  );

  it("removes the quotes of an env file", () => {
    const source = {
      CONSUL_HTTP_ADDR: '"https://a:8501"',
      CONSUL_HTTP_TOKEN: "'t'",
      CONSUL_HTTP_SSL: '"true"',
    };
    expect(read(source)).toMatchObject({ addresses: ["https://a:8501"], token: "t" });
  });

  it("never repeats a password in the address", () => {
    expect(refusal({ CONSUL_HTTP_ADDR: "http://ops:hunter2@consul:8500" })).toBe(
      `invalid_input: CONSUL_HTTP_ADDR: Invalid address "http://…@consul:8500": enter the username and password separately (CONSUL_HTTP_AUTH).`,
    );
  });

  it.each([
    ["127.0.0.1:8501", "true", "https://127.0.0.1:8501"],
    ["consul.internal", "false", "http://consul.internal"],
    // Behavior of consul 1.8.7: it never returns to http once TLS is enabled.
    ["http://127.0.0.1:8501", "true", "https://127.0.0.1:8501"],
    ["https://127.0.0.1:8501", "false", "https://127.0.0.1:8501"],
    ["unix:///run/consul.sock", "true", "unix:///run/consul.sock"],
  ])("CONSUL_HTTP_ADDR=%s with CONSUL_HTTP_SSL=%s is %s", (address, ssl, expected) => {
    const connection = read({ CONSUL_HTTP_ADDR: address, CONSUL_HTTP_SSL: ssl });
    expect(connection?.addresses).toEqual([expected]);
  });

  // Seen with consul 1.8.7: a token file that holds something beats CONSUL_HTTP_TOKEN.
  it.each([
    ["token", "from-variable", "from-file"],
    ["empty", "from-variable", "from-variable"],
    ["token", "", "from-file"],
    ["empty", "", null],
  ])("the token file %j beside CONSUL_HTTP_TOKEN=%j gives %j", (file, token, expected) => {
    const source = { CONSUL_HTTP_TOKEN: token, CONSUL_HTTP_TOKEN_FILE: at(file) };
    expect(read(source)?.token).toBe(expected);
  });

  it("reads every certificate of CONSUL_CAPATH, through links and in folders below", () => {
    const ca = read({ CONSUL_CAPATH: at("cas") })?.caPem ?? "";
    expect(ca.match(/^[a-z]+$/gm)).toEqual(["ca", "b", "c"]);
  });

  it("prefers CONSUL_CACERT over CONSUL_CAPATH", () => {
    expect(read({ CONSUL_CACERT: at("ca.pem"), CONSUL_CAPATH: at("missing") })?.caPem).toBe(pem("ca"));
  });

  it("accepts certificates as text, too", () => {
    const connection = read({ CONSUL_CACERT: pem("ca"), CONSUL_CLIENT_KEY: pem("key", "EC PRIVATE KEY") });
    expect(connection?.caPem).toBe(pem("ca").trim());
    expect(connection?.clientKeyPem).toContain("key");
  });

  it("uses the client certificate, its key, the server name and the setting not to verify", () => {
    const connection = read({
      CONSUL_CLIENT_CERT: at("ca.pem"),
      CONSUL_CLIENT_KEY: at("key.pem"),
      CONSUL_TLS_SERVER_NAME: "server.dc1.consul",
      CONSUL_HTTP_SSL_VERIFY: "false",
    });
    expect(connection).toMatchObject({
      clientCertPem: pem("ca"),
      clientKeyPem: pem("key", "EC PRIVATE KEY"),
      tlsServerName: "server.dc1.consul",
      tlsVerify: false,
    });
  });

  it("leaves the key of a combined file out of the certificate, which screens show", () => {
    const connection = read({ CONSUL_CLIENT_CERT: at("both.pem"), CONSUL_CLIENT_KEY: at("both.pem") });
    expect(connection?.clientCertPem).not.toContain("PRIVATE KEY");
    expect(connection?.clientCertPem.match(/^[a-z]+$/gm)).toEqual(["cert", "intermediate"]);
    expect(connection?.clientKeyPem).toContain("PRIVATE KEY");
  });
});

describe("a missing file is reported with the name of its variable", () => {
  it.each([
    "CONSUL_HTTP_TOKEN_FILE",
    "CONSUL_CACERT",
    "CONSUL_CAPATH",
    "CONSUL_CLIENT_CERT",
    "CONSUL_CLIENT_KEY",
  ])("%s", (variable) => {
    const said = refusal({ [variable]: at("missing") });
    expect(said).toMatch(new RegExp(`^invalid_input: ${variable}: can't read the (file|folder): ENOENT`));
    expect(said).toContain(at("missing"));
  });

  it.each(["empty", "token"])("a CA file without a certificate (%s) is reported, too", (file) => {
    expect(refusal({ CONSUL_CACERT: at(file) })).toBe(
      "invalid_input: CONSUL_CACERT: the file doesn't contain a PEM certificate.",
    );
  });

  it("a folder without certificates is reported, too, because TLS would silently trust the system's", () => {
    expect(refusal({ CONSUL_CAPATH: at("none") })).toBe(
      "invalid_input: CONSUL_CAPATH: the folder doesn't contain a PEM certificate.",
    );
  });

  it.each(["ftp://host", "host:99999", "unix://relative"])(
    "an invalid address (%s) is reported, too",
    (address) => {
      expect(refusal({ CONSUL_HTTP_ADDR: address })).toMatch(
        /^invalid_input: CONSUL_HTTP_ADDR: Invalid address ".+": /,
      );
    },
  );

  it("a folder instead of a file is reported, too", () => {
    expect(refusal({ CONSUL_CACERT: folder })).toMatch(
      /^invalid_input: CONSUL_CACERT: can't read the file: EISDIR/,
    );
  });
});
