import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { readAgentFile } from "./agent.ts";

let folder: string;
beforeAll(() => {
  folder = makeTempFolder("snapkeep-agent-");
});
afterAll(() => removeTempFolder(folder));

function read(agent: object, wrap = (inner: object): unknown => ({ snapshot_agent: inner })) {
  const file = path.join(folder, "agent.json");
  writeFileSync(file, `\uFEFF${JSON.stringify(wrap(agent))}`);
  return readAgentFile(file, "prod");
}

it("the documented example creates a cluster, a schedule and retention rules, and every key is explained", () => {
  const { settings, lines } = read({
    http_addr: "10.0.0.1:8500",
    token: "secret",
    datacenter: "dc2",
    snapshot: { interval: "1h", retain: 48, stale: true, service: "consul-snapshot", "lock-key": "x" },
    log: { level: "DEBUG" },
    login: { auth_method: "k8s" },
    backup_destinations: {
      local_storage: [{ path: "/var/backups" }],
      aws_storage: [{ s3_bucket: "backups", s3_region: "eu-west-1", role_arn: "arn:x" }],
    },
    snapshots: { interval: "2h" },
  });
  expect(settings.clusters).toMatchObject([{ name: "prod", addresses: ["10.0.0.1:8500"], token: "secret" }]);
  expect(settings.schedules).toMatchObject([{ datacenter: "dc2", cron: "0 * * * *", mode: "stale" }]);
  expect(settings.retention).toMatchObject([{ datacenter: "dc2", last: 48, hourly: 0 }]);
  expect(settings.destinations).toMatchObject([
    { name: "/var/backups", config: { kind: "folder", path: "/var/backups" } },
    { name: "backups", config: { kind: "s3", region: "eu-west-1", prefix: "consul-snapshot/" } },
  ]);
  expect(lines.map(({ key, verdict }) => `${key}: ${verdict}`)).toEqual([
    "http_addr: taken over",
    "token: taken over",
    "datacenter: taken over",
    "snapshot.interval: taken over",
    "snapshot.retain: taken over",
    "snapshot.stale: taken over",
    "snapshot.service: not needed",
    "snapshot.lock_key: not needed",
    "log.level: not needed",
    "login.auth_method: not supported",
    "local_storage.path: taken over",
    "aws_storage.s3_bucket: taken over",
    "aws_storage.s3_region: taken over",
    "aws_storage.role_arn: not supported",
    "snapshots.interval: unknown",
  ]);
  expect(JSON.stringify(lines)).not.toContain("secret");
});

describe("a container of Azure", () => {
  const account_key = `${"Ab+/".repeat(21)}Ab==`;
  const block = { account_name: "acmebackups", account_key, container_name: "consul" };

  it("becomes a destination without showing its key", () => {
    const { settings, lines } = read({ azure_blob_storage: block });
    const config = {
      kind: "azure",
      account: "acmebackups",
      container: "consul",
      key: account_key,
      prefix: "",
    };
    expect(settings.destinations).toMatchObject([{ name: "consul", config }]);
    expect(lines.map(({ key, verdict }) => `${key}: ${verdict}`)).toEqual([
      "azure_blob_storage.account_name: taken over",
      "azure_blob_storage.account_key: taken over",
      "azure_blob_storage.container_name: taken over",
    ]);
    expect(JSON.stringify(lines)).not.toContain(account_key);
  });

  it("is found in its own cloud", () => {
    const environment = "AZURECHINACLOUD";
    const { settings } = read({ azure_blob_storage: { ...block, environment } });
    const account = "https://acmebackups.blob.core.chinacloudapi.cn";
    expect(settings.destinations).toMatchObject([{ config: { account } }]);
  });
});

it("destinations that the documented example leaves empty are skipped", () => {
  const { settings, lines } = read({
    aws_storage: { s3_region: "", s3_bucket: "", s3_key_prefix: "consul-snapshot" },
    azure_blob_storage: { account_name: "", account_key: "", container_name: "" },
    google_storage: { bucket: "" },
  });
  expect(settings.destinations).toEqual([]);
  expect(lines.map(({ verdict }) => verdict)).toEqual(["not needed", "not needed", "not needed"]);
});

it("a Google bucket is reported, with the next step", () => {
  const { settings, lines } = read({ google_storage: { bucket: "backups" } });
  expect(settings.destinations).toEqual([]);
  expect(lines).toMatchObject([
    { key: "google_storage", verdict: "not supported", text: expect.stringContaining("HMAC keys") },
  ]);
});

describe("an interval", () => {
  it.each([
    ["1h", "0 * * * *"],
    ["30m", "*/30 * * * *"],
    ["1h30m", "0 * * * *"],
    ["45m", "*/30 * * * *"],
    ["6h0m0s", "0 */6 * * *"],
    ["24h", "0 0 * * *"],
    ["72h", "0 0 * * *"],
    ["10s", "* * * * *"],
  ])("of %s becomes a schedule that runs at least as often, up to once a minute: %s", (interval, cron) => {
    expect(read({ snapshot: { interval } }).settings.schedules[0]?.cron).toBe(cron);
  });

  it("that is invalid is quoted in the error", () => {
    expect(() => read({ snapshot: { interval: "hourly" } })).toThrow(
      /interval must be a duration .*, not "hourly"/,
    );
  });
});

it("snapshots kept forever are never deleted", () => {
  expect(read({ snapshot: { retain: 0 } }).settings.retention).toEqual([]);
});

it("a file with every documented key, empty if unused, has the same result as without them", () => {
  const written = {
    http_addr: "127.0.0.1:8500",
    token: "",
    datacenter: " ",
    ca_file: "",
    ca_path: "",
    cert_file: "",
    key_file: "",
    license_path: "",
    tls_server_name: null,
    login: { auth_method: "", bearer_token: "", bearer_token_file: "", meta: {} },
    log: { level: "INFO", enable_syslog: false, syslog_facility: "LOCAL0" },
    snapshot: {
      interval: "1h",
      retain: 30,
      stale: false,
      service: "consul-snapshot",
      deregister_after: "72h",
      lock_key: "consul-snapshot/lock",
      max_failures: 3,
      local_scratch_path: "",
    },
    backup_destinations: { local_storage: [{ path: "" }], aws_storage: [{ s3_bucket: "", s3_region: "" }] },
  };
  const { settings, lines } = read(written);
  expect(settings).toEqual(read({}).settings);
  expect(lines.filter(({ verdict }) => verdict === "unknown")).toEqual([]);
});

it("an agent that something else starts for each snapshot becomes a cluster without a schedule", () => {
  for (const interval of ["0", "0s", 0]) {
    const { settings, lines } = read({ snapshot: { interval, retain: 14 } });
    expect(settings.schedules).toEqual([]);
    expect(settings.retention).toMatchObject([{ last: 14 }]);
    expect(lines[0]?.text).toMatch(/^No schedule/);
  }
});

it.each([
  [{ snapshot: { retain: "n/a" } }, 'snapshot.retain must be a whole number such as 30, not "n/a"'],
  [{ snapshot: { retain: -1 } }, "snapshot.retain must be a whole number such as 30, not -1"],
  [{ snapshot: { stale: "yes" } }, 'snapshot.stale must be true or false, not "yes"'],
  [{ snapshot: { interval: 3600 } }, 'snapshot.interval must be a duration such as "1h" or "30m", not 3600'],
  [{ snapshot: "1h" }, "snapshot must be an object"],
  [{ token: 12 }, "token must be text in quotes"],
  [{ aws_storage: { s3_bucket: ["a"] } }, "aws_storage.s3_bucket must be text in quotes"],
  [{ aws_storage: { s3_bucket: "s3://acme" } }, "aws_storage.s3_bucket: Enter only the bucket name"],
  [{ aws_storage: "acme" }, "aws_storage must be an object or a list of them"],
  [{ local_storage: { path: "backups" } }, "local_storage.path: Enter an absolute path"],
  [{ ca_file: "/nowhere/ca.pem" }, "ca_file: can't read the file"],
])("%j is refused, and its key is named", (agent, words) => {
  expect(() => read(agent)).toThrow(words);
});

it("numbers and booleans can be in quotes", () => {
  const { settings } = read({ snapshot: { retain: "48", stale: "True" } });
  expect(settings.retention).toMatchObject([{ last: 48 }]);
  expect(settings.schedules).toMatchObject([{ mode: "stale" }]);
});

it("temporary AWS keys with a session token aren't copied into a destination", () => {
  const keys = { access_key_id: "ASIA", secret_access_key: "s", session_token: "t" };
  const { settings, lines } = read({ aws_storage: { s3_bucket: "acme", ...keys } });
  expect(settings.destinations).toMatchObject([{ config: { accessKeyId: "", secretAccessKey: "" } }]);
  expect(lines.filter(({ verdict }) => verdict === "not supported")).toHaveLength(3);
});

describe("a handwritten file", () => {
  const readText = (text: string | Buffer) => {
    const file = path.join(folder, "written.json");
    writeFileSync(file, text);
    return readAgentFile(file, "prod").settings;
  };
  const text = `{
  // nightly
  "snapshot_agent": { "snapshot": { "interval": "24h", /* a month */ "retain": 30, }, },
}
`;

  it("may have comments, commas after the last item, and the encodings of Windows", () => {
    const wanted = read({ snapshot: { interval: "24h", retain: 30 } }).settings;
    expect(readText(text)).toEqual(wanted);
    expect(readText(text.replaceAll("\n", "\r\n"))).toEqual(wanted);
    expect(readText(Buffer.from(`\uFEFF${text}`, "utf16le"))).toEqual(wanted);
  });

  it("is refused with the line and the column of a mistake", () => {
    expect(() => readText(text.replace('"24h",', '"24h"'))).toThrow(/not valid JSON at line 3, column 69/);
    expect(() => readText("")).toThrow(/not valid JSON at line 1, column 1/);
  });
});

it("a file without the object is refused with its name", () => {
  expect(() => read({}, () => ({ server: true }))).toThrow(/agent\.json has no snapshot_agent object/);
});
