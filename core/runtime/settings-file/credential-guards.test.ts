import { rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, afterEach, expect, it, vi } from "vitest";
import { followConnectionFromEnv } from "#core/engine/consul/index.ts";
import { createSecretFileReader, readEnv } from "#core/kernel/env.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { createAuthority } from "#testing/servers/certificates.ts";
import { fillInSavedSecrets, omitEmptyFileFields } from "./empty-files.ts";
import { readSettingsFile } from "./read-settings-file.ts";
import { followCredentials } from "./renewed-credentials.ts";

const folder = makeTempFolder("snapkeep-renewed-");
const file = path.join(folder, "secret");
afterEach(() => void vi.useRealTimers());
afterAll(() => removeTempFolder(folder));

function read(settings: object, secret: string) {
  writeFileSync(file, secret);
  writeFileSync(path.join(folder, "settings.json"), JSON.stringify(settings));
  return readSettingsFile(path.join(folder, "settings.json"));
}
function renew(secret: string | Buffer | null): void {
  if (secret === null) rmSync(file);
  else writeFileSync(file, secret);
  vi.setSystemTime(Date.now() + 5_000);
}

const cluster = (fields: object) => ({ clusters: [{ name: "a", addresses: ["127.0.0.1:1"], ...fields }] });
const withToken = cluster({ tokenFile: file });
const container = { destinations: [{ name: "a", config: { kind: "azure", keyFile: file } }] };
const slack = { channels: [{ name: "a", config: { kind: "slack", urlFile: file } }] };
const signed = (name: string, signature: string) => `http://127.0.0.1:1/account/${name}?sig=${signature}`;
const { certPem, keyPem } = await createAuthority();

it.each([
  ["a new token", withToken, "old", "newer\n", "newer"],
  ["a token from PowerShell", withToken, "old", Buffer.from("\ufeffnewer\r\n", "utf16le"), "newer"],
  ["the first token", withToken, "", "newer", "newer"],
  ["an empty file", withToken, "old", "", "old"],
  ["a missing file", withToken, "old", null, "old"],
  ["more than a token", withToken, "old", '{"SecretID":"newer"}', "old"],
  ["half a certificate", cluster({ caPemFile: file }), certPem, certPem.slice(0, 200), certPem],
  [
    "a key that pages would show",
    cluster({ clientCertPemFile: file }),
    certPem,
    `${certPem}\n${keyPem}`,
    certPem,
  ],
  ["no credential", cluster({ tlsServerNameFile: file }), "old", "newer", undefined],
  ["a new SAS", container, signed("one", "old"), signed("one", "newer"), signed("one", "newer")],
  [
    "a SAS for another container",
    container,
    signed("one", "old"),
    signed("two", "newer"),
    signed("one", "old"),
  ],
  ["a new URL", slack, "http://127.0.0.1:1/old", "http://127.0.0.1:1/newer", "http://127.0.0.1:1/newer"],
])("what Snapkeep uses after a renewal with %s", (_, settings, first, next, used) => {
  const ids = new Map([["a", "id"]]);
  const followed = followCredentials(read(settings, first), {
    clusters: ids,
    destinations: ids,
    channels: ids,
  }).get("id");
  renew(next);
  expect(Object.values(followed?.read() ?? {})[0]).toBe(used);
  expect(followed?.getProblem() !== null).toBe(used === first);
});

it.each([
  ["keeps the token for the same address", "127.0.0.1:1", undefined],
  ["sends no saved token to a new address", "127.0.0.1:2", ""],
])("an empty file %s", (_, address, token) => {
  const empty = read(withToken, "\n");
  expect(
    empty.settings.clusters.map(
      (clusterEntry) => omitEmptyFileFields(clusterEntry, empty.fileFields, [address]).token,
    ),
  ).toEqual([token]);
});

it.each([
  ["a new secret", {}, "a:newer", "a:newer"],
  ["an empty file", {}, "", "a:old"],
  ["a variable that wins", { CONSUL_HTTP_AUTH: "a:set" }, "a:newer", "a:set"],
])("the secret of a variable's file after a renewal with %s", (_, variables, next, used) => {
  writeFileSync(file, "a:old");
  const env = readEnv({ CONSUL_HTTP_ADDR: "127.0.0.1:1", CONSUL_HTTP_AUTH_FILE: file, ...variables });
  const secret = createSecretFileReader(env, "CONSUL_HTTP_AUTH");
  const connection = followConnectionFromEnv(env);
  renew(next);
  expect([secret(), connection?.read().httpAuth]).toEqual([used, used]);
});

it.each([
  ["prefix", "saved"],
  ["kind", ""],
  ["endpoint", ""],
  ["account", ""],
  ["url", ""],
  ["host", ""],
  ["port", ""],
  ["address", ""],
])("with an empty file and a new %s, the secret of a destination or channel is %j", (field, token) => {
  const entry = { config: { [field]: "new", token: "" } };
  const saved = { [field]: "old", token: "saved" };
  expect(fillInSavedSecrets(entry, [{ field: "token" }], saved).config).toEqual({ [field]: "new", token });
});
