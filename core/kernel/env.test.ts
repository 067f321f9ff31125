import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import {
  listExistingOddPaths,
  listKubernetesServiceVariables,
  listUnknownVariables,
  readEnv,
} from "./env.ts";

describe("without any variable", () => {
  it("Snapkeep listens on loopback only, and keeps its data in .snapkeep", () => {
    expect(readEnv({})).toMatchObject({
      SNAPKEEP_HOST: "127.0.0.1",
      SNAPKEEP_PORT: 8680,
      SNAPKEEP_DATA: ".snapkeep",
      SNAPKEEP_LOG_LEVEL: "info",
      SNAPKEEP_FIRST_BYTE_TIMEOUT_MS: 1_800_000,
      SNAPKEEP_IDLE_TIMEOUT_MS: 300_000,
    });
  });

  it("no secret, no Consul and no switch is set", () => {
    const env = readEnv({});
    const unset = [
      "SNAPKEEP_SECRET",
      "SNAPKEEP_ARCHIVES",
      "SNAPKEEP_BASE_URL",
      "SNAPKEEP_DEV",
      ...consulTexts,
      ...consulSwitches,
    ] as const;
    for (const name of unset) expect(env[name], name).toBeUndefined();
  });
});

const consulTexts = [
  "CONSUL_HTTP_ADDR",
  "CONSUL_HTTP_TOKEN",
  "CONSUL_HTTP_TOKEN_FILE",
  "CONSUL_CACERT",
  "CONSUL_CAPATH",
  "CONSUL_CLIENT_CERT",
  "CONSUL_CLIENT_KEY",
  "CONSUL_TLS_SERVER_NAME",
] as const;
const consulSwitches = ["CONSUL_HTTP_SSL", "CONSUL_HTTP_SSL_VERIFY"] as const;

describe("Consul's variables", () => {
  it.each(consulTexts)(
    "%s is taken without the blanks around it, and a blank one counts as unset",
    (name) => {
      expect(readEnv({ [name]: " a value \n" })[name]).toBe("a value");
      expect(readEnv({ [name]: "  " })[name]).toBeUndefined();
    },
  );

  it.each(consulSwitches)("%s accepts the same values as Go's ParseBool", (name) => {
    for (const yes of ["1", "t", "T", "TRUE", "true", "True"])
      expect(readEnv({ [name]: yes })[name]).toBe(true);
    for (const no of ["0", "f", "F", "FALSE", "false", "False"])
      expect(readEnv({ [name]: no })[name]).toBe(false);
    expect(readEnv({ [name]: "" })[name]).toBeUndefined();
    for (const wrong of ["yes", "on", "tRUE", "2"]) {
      expect(() => readEnv({ [name]: wrong })).toThrow(`${name}: must be true or false`);
    }
  });
});

describe("Snapkeep's variables", () => {
  it.each([
    ["SNAPKEEP_PORT", "0", 0],
    ["SNAPKEEP_PORT", "65535", 65_535],
    ["SNAPKEEP_FIRST_BYTE_TIMEOUT_MS", "1", 1],
    ["SNAPKEEP_LOG_LEVEL", "silent", "silent"],
    ["SNAPKEEP_HOST", "::1", "::1"],
  ] as const)("%s may be %s", (name, text, value) => {
    expect(readEnv({ [name]: text })[name]).toBe(value);
  });

  it.each([
    ["SNAPKEEP_PORT", "65536"],
    ["SNAPKEEP_PORT", "-1"],
    ["SNAPKEEP_PORT", "http"],
    ["SNAPKEEP_PORT", "86.5"],
    ["SNAPKEEP_FIRST_BYTE_TIMEOUT_MS", "0"],
    ["SNAPKEEP_IDLE_TIMEOUT_MS", "5m"],
    ["SNAPKEEP_LOG_LEVEL", "loud"],
    ["SNAPKEEP_DEV", "maybe"],
  ])("%s=%s is refused with the variable's name", (name, text) => {
    expect(() => readEnv({ [name]: text })).toThrow(
      new RegExp(`Invalid environment variables: ${name}: .+\\.$`),
    );
  });

  it.each([
    ["https://snapkeep.example.com", "https://snapkeep.example.com"],
    ["https://Snapkeep.example.com:443/", "https://snapkeep.example.com"],
    ["http://10.0.0.1:8680", "http://10.0.0.1:8680"],
  ])("the base URL %s is the origin that browsers send", (text, origin) => {
    expect(readEnv({ SNAPKEEP_BASE_URL: text }).SNAPKEEP_BASE_URL).toBe(origin);
  });

  it.each([
    ["https://host.example/snapkeep", "can't contain a path"],
    ["https://host.example/snapkeep/", "can't contain a path"],
    ["snapkeep.example.com", "must be a URL like"],
    ["snapkeep.example.com:8680", "must be a URL like"],
    ["https://ada:pw@host.example", "must be a URL like"],
    ["https://host.example/?a=b", "must be a URL like"],
  ])("the base URL %s is refused with the variable's name", (text, words) => {
    expect(() => readEnv({ SNAPKEEP_BASE_URL: text })).toThrow(`SNAPKEEP_BASE_URL: ${words}`);
  });

  it.each([
    ["SNAPKEEP_PORT", 8680],
    ["SNAPKEEP_LOG_LEVEL", "info"],
    ["SNAPKEEP_IDLE_TIMEOUT_MS", 300_000],
    ["SNAPKEEP_HOST", "127.0.0.1"],
    ["SNAPKEEP_DATA", ".snapkeep"],
  ] as const)("an empty %s, as a compose file writes it, counts as unset", (name, value) => {
    expect(readEnv({ [name]: "" })[name]).toBe(value);
  });

  it.each([
    ["SNAPKEEP_PORT", "http", "must be a whole number (0 to 65535)"],
    ["SNAPKEEP_LOG_LEVEL", "loud", "must be fatal or error or warn or info or debug or trace or silent"],
    ["SNAPKEEP_AUDIT_KEEP_DAYS", "0", "must be a whole number (1 or more)"],
  ])("%s=%s is reported with the allowed values", (name, text, words) => {
    expect(() => readEnv({ [name]: text })).toThrow(`${name}: ${words}.`);
  });

  it("an unknown variable is reported, in upper or lower case", () => {
    const source = { SNAPKEEP_POTR: "1", snapkeep_host: "::1", SNAPKEEP_PORT: "1", PATH: "/bin" };
    expect(listUnknownVariables(source)).toEqual(["SNAPKEEP_POTR", "snapkeep_host"]);
  });

  it.each([
    ["SNAPKEEP_POTR", "SNAPKEEP_PORT"],
    ["snapkeep_host", "SNAPKEEP_HOST"],
    ["SNAPKEEP_RESTORE_APROVALS", "SNAPKEEP_RESTORE_APPROVAL"],
    ["SNAPKEEP_ARCHIVE", "SNAPKEEP_ARCHIVES"],
    ["SNAPKEEP_DATA_DIR", "SNAPKEEP_DATA"],
    ["SNAPKEEP_SETTINGS_FILE", "SNAPKEEP_SETTINGS"],
    ["SNAPKEEP_DATABASE", "SNAPKEEP_DATABASE_URL"],
    ["SNAPKEEP_SECRET_KEY", "SNAPKEEP_SECRET"],
  ])("%s stops the start, because it resembles %s", (name, setting) => {
    expect(() => readEnv({ [name]: "1" })).toThrow(`${name}: looks like a misspelling of ${setting}`);
  });

  it("names the flag for a token's file", () => {
    expect(() => readEnv({ SNAPKEEP_TOKEN_FILE: "token" })).toThrow("use --token-file");
  });

  it.each(["SNAPKEEP_VERSION", "SNAPKEEP_IMAGE", "SNAPKEEP_HOME", "SNAPKEEP_URL", "SNAPKEEP_TAG"])(
    "%s of a deployment doesn't stop the start",
    (name) => {
      expect(readEnv({ [name]: "1" }).SNAPKEEP_PORT).toBe(8680);
    },
  );

  it("the variables that Kubernetes sets for a service called snapkeep are ignored", () => {
    const source = {
      SNAPKEEP_PORT: "tcp://10.43.57.32:80",
      SNAPKEEP_METRICS_PORT: "tcp://10.43.57.33:9090",
      SNAPKEEP_SERVICE_HOST: "10.43.57.32",
      SNAPKEEP_SERVICE_PORT: "80",
      SNAPKEEP_SERVICE_PORT_HTTP: "80",
      SNAPKEEP_PORT_80_TCP: "tcp://10.43.57.32:80",
      SNAPKEEP_PORT_80_TCP_PROTO: "tcp",
      SNAPKEEP_PORT_80_TCP_PORT: "80",
      SNAPKEEP_PORT_80_TCP_ADDR: "10.43.57.32",
    };
    const { SNAPKEEP_PORT, SNAPKEEP_METRICS_PORT } = readEnv(source);
    expect([SNAPKEEP_PORT, SNAPKEEP_METRICS_PORT]).toEqual([8680, undefined]);
    expect(listKubernetesServiceVariables(source)).toEqual(Object.keys(source));
    expect(listUnknownVariables(source)).toEqual([]);
    expect(listKubernetesServiceVariables({ SNAPKEEP_PORT: "8680", SNAPKEEP_METRICS_PORT: "9090" })).toEqual(
      [],
    );
  });

  it("all errors are reported at once, without the values", () => {
    const work = () => readEnv({ SNAPKEEP_PORT: "s3cr3t-a", CONSUL_HTTP_SSL: "s3cr3t-b" });
    expect(work).toThrow(/SNAPKEEP_PORT.*CONSUL_HTTP_SSL/);
    expect(work).not.toThrow(/s3cr3t/);
  });
});

describe("a line of an environment file", () => {
  it.each([
    ["SNAPKEEP_BASE_URL", "https://a.example   # the address", "https://a.example"],
    ["SNAPKEEP_TRUSTED_PROXIES", '"1" # one', 1],
    ["SNAPKEEP_PORT", "# as usual", 8680],
    ["SNAPKEEP_DATA", "/nowhere/a#1 # the data", "/nowhere/a#1"],
    ["SNAPKEEP_DATA", "'/nowhere/a b'", "/nowhere/a b"],
    ["SNAPKEEP_ARCHIVES", '"~/archives"', "/home/ada/archives"],
    ["CONSUL_HTTP_TOKEN", "abc\t# of prod", "abc"],
    ["CONSUL_HTTP_AUTH", "ada:a #b", "ada:a #b"],
    ["SNAPKEEP_SECRET", `"${"x".repeat(32)}" #`, `"${"x".repeat(32)}" #`],
    ["SNAPKEEP_NEW_SECRET", `"${"x".repeat(32)}" #`, `"${"x".repeat(32)}" #`],
  ] as const)("%s=%s means %s", (name, text, value) => {
    expect(readEnv({ HOME: "/home/ada", [name]: text })[name]).toBe(value);
  });

  it.each(["~/data", "~ada/data", "$HOME/data", '"/nowhere'])("never creates the folder %s", (text) => {
    expect(() => readEnv({ SNAPKEEP_DATA: text })).toThrow("SNAPKEEP_DATA: must be a full path");
  });

  it("keeps the folder with a comment in its name that an installation already has", () => {
    const parent = makeTempFolder("snapkeep-odd-");
    const source = { SNAPKEEP_DATA: path.join(parent, "data # the data") };
    mkdirSync(source.SNAPKEEP_DATA);
    expect(readEnv(source)).toMatchObject(source);
    expect(listExistingOddPaths(source)).toEqual(["SNAPKEEP_DATA"]);
    removeTempFolder(parent);
  });
});

describe("a secret of the environment", () => {
  const names = [
    "SNAPKEEP_SECRET",
    "SNAPKEEP_OIDC_CLIENT_SECRET",
    "SNAPKEEP_AUDIT_ANCHOR_URL",
    "SNAPKEEP_AUDIT_AUTHORIZATION",
    "CONSUL_HTTP_AUTH",
  ] as const;
  const inFile = "https://anchor.example.com/a-secret-that-a-file-holds";
  let folder: string;
  const at = (name: string) => path.join(folder, name);
  beforeAll(() => {
    folder = makeTempFolder("snapkeep-secrets-");
    writeFileSync(at("secret"), `${inFile}\n`);
    writeFileSync(at("empty"), "\n");
    writeFileSync(at("short"), "hunter2");
  });
  afterAll(() => removeTempFolder(folder));

  it.each(names)("%s can come from a file, and the variable wins", (name) => {
    const file = { [`${name}_FILE`]: at("secret") };
    expect(readEnv(file)[name]).toBe(inFile);
    expect(readEnv({ ...file, [name]: " " })[name]).toBe(inFile);
    const direct = "https://anchor.example.com/given-in-the-variable";
    expect(readEnv({ ...file, [name]: direct })[name]).toBe(direct);
    expect(listUnknownVariables(file)).toEqual([]);
  });

  it.each(names)("an unusable %s_FILE is refused with the variable's name", (name) => {
    const variable = `${name}_FILE`;
    expect(() => readEnv({ [variable]: at("none") })).toThrow(`${variable}: can't read the file: ENOENT`);
    expect(() => readEnv({ [variable]: at("empty") })).toThrow(`${variable}: the file is empty.`);
  });

  it("loses its quotes and its encoding, except for the instance key, which must stay what it was", () => {
    writeFileSync(at("odd"), Buffer.from(`\ufeff"${inFile}"\r\n`, "utf16le"));
    expect(readEnv({ CONSUL_HTTP_AUTH_FILE: at("odd") }).CONSUL_HTTP_AUTH).toBe(inFile);
    writeFileSync(at("quoted"), `"${inFile}"\n`);
    expect(readEnv({ SNAPKEEP_SECRET_FILE: at("quoted") }).SNAPKEEP_SECRET).toBe(`"${inFile}"`);
    expect(readEnv({ SNAPKEEP_NEW_SECRET_FILE: at("quoted") }).SNAPKEEP_NEW_SECRET).toBe(`"${inFile}"`);
  });

  it("that is too short for a key is refused without being repeated", () => {
    for (const source of [{ SNAPKEEP_SECRET: "hunter2" }, { SNAPKEEP_SECRET_FILE: at("short") }]) {
      expect(() => readEnv(source)).toThrow("SNAPKEEP_SECRET: must have at least 32 characters.");
      expect(() => readEnv(source)).not.toThrow(/hunter2/);
    }
  });
});
