import path from "node:path";
import { AppError } from "#core/kernel/errors.ts";
import { describeInputFault, tryParseInput } from "#core/kernel/operations/parse-input.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { formatAccountForAddress, parseAzureAccess } from "./azure/access.ts";
import { type DriverConfig, driverConfig } from "./driver-config.ts";
import { defaultPrefix } from "./names.ts";
import { toListablePrefix } from "./s3/address.ts";

type Environment = Readonly<Record<string, string | undefined>>;
/** Settings that an address can't express, or not exactly. */
export type AddressOptions = { prefix?: string; addressingStyle?: string };

/** The usual reading of the path in an address: a folder, or the default prefix if there is none. */
export function toFolderPrefix(typed: string): string {
  const names = typed.split("/").filter((name) => name !== "");
  return names.length === 0 ? defaultPrefix : `${names.join("/")}/`;
}

/**
 * Parses `s3://bucket/prefix` or `azure://account/container/prefix`. Keys, region and endpoint come from the variables
 * of the clouds' own programs.
 * @returns what the address can mean: its path as a folder, then as typed. Empty if it isn't such an address.
 * @throws AppError with what is missing.
 */
export function parseDestinationAddress(
  address: string,
  variables: Environment,
  { prefix, addressingStyle }: AddressOptions = {},
): DriverConfig[] {
  // Templates of Helm and Nomad leave empty variables.
  const environment = Object.fromEntries(Object.entries(variables).filter(([, value]) => value?.trim()));
  const [, scheme, rest = ""] = /^(s3|azure):\/\/(.*)$/is.exec(address.trim()) ?? [];
  if (scheme === undefined) return [];
  const [first, afterFirst] = splitFirstPathSegment(rest);
  const [container, afterContainer] = splitFirstPathSegment(afterFirst);
  const [settings, typed] =
    scheme.toLowerCase() === "s3"
      ? [{ ...toBucketSettings(first, environment), addressingStyle }, afterFirst]
      : [{ ...toAccountSettings(first, environment), container }, afterContainer];
  // Some services refuse even to look into a folder named ".", which would end the search.
  const meanings =
    toListablePrefix(typed) === typed ? [toFolderPrefix(typed), typed] : [typed, toFolderPrefix(typed)];
  const prefixes = new Set(prefix === undefined ? meanings : [prefix]);
  const readings = [...prefixes].map((candidatePrefix) =>
    tryParseInput(driverConfig, { ...settings, prefix: candidatePrefix }),
  );
  const configs = readings.filter((reading) => reading.fault === null).map(({ data }) => data);
  const fault = readings[0]?.fault;
  if (configs.length > 0 || !fault) return configs;
  throw new AppError("invalid_input", `${address}: ${ensureFullStop(describeInputFault(fault))}`);
}

/** The first name of a path, and everything after its slash. */
function splitFirstPathSegment(text: string): [name: string, rest: string] {
  const [, name = "", rest = ""] = /^\/*([^/]*)\/?(.*)$/s.exec(text) ?? [];
  return [name, rest];
}

const toBucketSettings = (bucket: string, environment: Environment) => ({
  kind: "s3",
  bucket,
  region: environment.AWS_REGION ?? environment.AWS_DEFAULT_REGION,
  endpoint: environment.AWS_ENDPOINT_URL_S3 ?? environment.AWS_ENDPOINT_URL,
  caFile: environment.AWS_CA_BUNDLE && path.resolve(environment.AWS_CA_BUNDLE.trim()),
});

function toAccountSettings(name: string, environment: Environment) {
  const { AZURE_STORAGE_CONNECTION_STRING: connection, AZURE_STORAGE_SERVICE_ENDPOINT: endpoint } =
    environment;
  const key = connection ?? environment.AZURE_STORAGE_KEY ?? environment.AZURE_STORAGE_SAS_TOKEN;
  const usesIdentity =
    key === undefined && environment.AZURE_STORAGE_AUTH_MODE?.trim().toLowerCase() === "login";
  // The host can have that variable for another account, and a connection string has its own endpoint.
  const isAtEndpoint =
    connection === undefined && endpoint !== undefined && isAccountEndpoint(name, endpoint);
  return {
    kind: "azure",
    account: isAtEndpoint ? endpoint : name,
    ...(usesIdentity ? { signIn: "identity" } : { key }),
  };
}

function isAccountEndpoint(name: string, endpoint: string): boolean {
  const access = parseAzureAccess({ account: endpoint, container: "any", key: "sig=any" });
  return !("problem" in access) && formatAccountForAddress(access) === name;
}
