import { readdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { buildRuntime } from "../build.ts";

let folder: string;
/** Named in the settings as `<folder>/…`. */
const insertFolder = (text: string) => text.replace("<folder>", folder);
beforeAll(() => {
  folder = makeTempFolder("snapkeep-settings-");
  writeFileSync(path.join(folder, "settings.json"), '{ "schedules": [{ "cluster": "prod" }] }');
});
afterAll(() => removeTempFolder(folder));

it.each([
  ["SNAPKEEP_OIDC_ISSUER", { SNAPKEEP_OIDC_ISSUER: "okta", SNAPKEEP_OIDC_CLIENT_ID: "snapkeep" }],
  ["CONSUL_CACERT", { CONSUL_HTTP_ADDR: "https://127.0.0.1:1", CONSUL_CACERT: "/nowhere/ca.pem" }],
  ["settings.json", { SNAPKEEP_SETTINGS: "<folder>/settings.json" }],
])("a start that fails on %s writes nothing and doesn't migrate the database", async (name, source) => {
  const dataFolder = makeTempFolder("snapkeep-untouched-");
  const variables = Object.entries(source).map(([variable, value]) => [variable, insertFolder(value)]);
  const env = readEnv({ ...Object.fromEntries(variables), SNAPKEEP_DATA: dataFolder });
  const log = createLogger("silent");
  await expect(buildRuntime({ env, log, migrationsFolder })).rejects.toThrow(name);
  expect(readdirSync(dataFolder)).toEqual([]);
  removeTempFolder(dataFolder);
});
