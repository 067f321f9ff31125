import path from "node:path";
import { AppError } from "#core/kernel/errors.ts";
import { faultText, readInput } from "#core/kernel/input-words.ts";
import { sentence } from "#core/kernel/sentence.ts";
import { type DriverConfig, driverConfig } from "./driver-config.ts";

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Parses `s3://bucket/prefix/` or `azure://account/container/prefix/`, and returns null for anything else. Keys, region
 * and endpoint come from the variables of the clouds' own programs.
 * @throws AppError with what is missing.
 */
export function configOfAddress(address: string, variables: Environment): DriverConfig | null {
  // Templates of Helm and Nomad leave empty variables.
  const environment = Object.fromEntries(Object.entries(variables).filter(([, value]) => value?.trim()));
  const [, scheme, rest = ""] = /^(s3|azure):\/\/(.*)$/i.exec(address.trim()) ?? [];
  if (scheme === undefined) return null;
  const parts = rest.split("/").filter((part) => part !== "");
  const prefixOf = (names: readonly string[]) =>
    names.length === 0 ? {} : { prefix: `${names.join("/")}/` };
  if (scheme.toLowerCase() === "s3") {
    const [bucket, ...names] = parts;
    return checked(address, {
      kind: "s3",
      bucket: bucket ?? "",
      region: environment.AWS_REGION ?? environment.AWS_DEFAULT_REGION,
      endpoint: environment.AWS_ENDPOINT_URL_S3 ?? environment.AWS_ENDPOINT_URL,
      caFile: environment.AWS_CA_BUNDLE && path.resolve(environment.AWS_CA_BUNDLE.trim()),
      ...prefixOf(names),
    });
  }
  const [account, container, ...names] = parts;
  const key =
    environment.AZURE_STORAGE_CONNECTION_STRING ??
    environment.AZURE_STORAGE_KEY ??
    environment.AZURE_STORAGE_SAS_TOKEN;
  const usesIdentity =
    key === undefined && environment.AZURE_STORAGE_AUTH_MODE?.trim().toLowerCase() === "login";
  return checked(address, {
    kind: "azure",
    account,
    container,
    ...(usesIdentity ? { signIn: "identity" } : { key }),
    ...prefixOf(names),
  });
}

function checked(address: string, typed: unknown): DriverConfig {
  const read = readInput(driverConfig, typed);
  if (read.fault === null) return read.data;
  throw new AppError({
    code: "invalid_input",
    userMessage: `${address}: ${sentence(faultText(read.fault))}`,
  });
}
