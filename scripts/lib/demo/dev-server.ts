import { lstatSync } from "node:fs";
import path from "node:path";
import { toRepoPath } from "../paths.ts";
import type { Variables } from "../run.ts";

/** Node's arguments for a server that runs from its sources, and restarts when they change. */
export const devArguments = [toRepoPath("scripts/lib/demo/watch-server.ts")];
export const devEnvironment = { NODE_ENV: "development", SNAPKEEP_DEV: "1", NEXT_TELEMETRY_DISABLED: "1" };

/** Each of these names a Consul or stored data. A settings file can list clusters. */
const ownVariables = [
  "CONSUL_HTTP_ADDR",
  "SNAPKEEP_SETTINGS",
  "SNAPKEEP_DATA",
  "SNAPKEEP_ARCHIVES",
  "SNAPKEEP_DATABASE_URL",
  "SNAPKEEP_DATABASE_URL_FILE",
];

/** @returns what shows that the contributor has a Consul or data of their own */
export function explainWhyNoDemo(env: Variables, checkout: string): string | null {
  const variable = ownVariables.find((name) => env[name]?.trim());
  if (variable !== undefined) return `${variable} is set`;
  const dataFolder = path.join(checkout, ".snapkeep");
  return lstatSync(dataFolder, { throwIfNoEntry: false }) === undefined ? null : `${dataFolder} exists`;
}
