import path from "node:path";
import { type DriverConfig, driverConfig } from "#core/engine/storage/contract.ts";
import { AppError } from "#core/kernel/errors.ts";
import { tryParseInput } from "#core/kernel/operations/parse-input.ts";

/** The agent's storage locations. Each becomes a destination. */
export const agentDestinations = ["local_storage", "aws_storage", "azure_blob_storage", "google_storage"];

/** The agent's names for the fields of a location. */
const knownKeys: Record<string, Record<string, string>> = {
  local_storage: { path: "path" },
  aws_storage: {
    s3_bucket: "bucket",
    s3_region: "region",
    s3_endpoint: "endpoint",
    s3_key_prefix: "prefix",
    access_key_id: "accessKeyId",
    secret_access_key: "secretAccessKey",
    s3_kms_key: "kmsKeyId",
  },
  azure_blob_storage: {
    account_name: "account",
    account_key: "key",
    container_name: "container",
    environment: "environment",
  },
};

const byEnvironment =
  "Set it in Snapkeep's environment, as for AWS's own tools, and leave the destination's access key empty.";
const noPrincipal =
  "Set AZURE_TENANT_ID, AZURE_CLIENT_ID and AZURE_CLIENT_SECRET in Snapkeep's environment, and let the destination use the host's identity.";
/** Settings of the agent's locations that Snapkeep handles differently or doesn't support. */
const otherKeys: Record<string, { isNeeded: boolean; text: string }> = {
  access_key_id: { isNeeded: true, text: byEnvironment },
  secret_access_key: { isNeeded: true, text: byEnvironment },
  session_token: { isNeeded: true, text: byEnvironment },
  role_arn: { isNeeded: true, text: byEnvironment },
  role_session_name: { isNeeded: true, text: byEnvironment },
  web_identity_token_file: { isNeeded: true, text: byEnvironment },
  iam_endpoint: { isNeeded: true, text: byEnvironment },
  sts_endpoint: { isNeeded: true, text: byEnvironment },
  s3_static_snapshot_name: { isNeeded: true, text: "Every copy has a unique name." },
  s3_server_side_encryption: { isNeeded: false, text: "The bucket's own encryption settings apply." },
  s3_force_path_style: { isNeeded: false, text: "Snapkeep does this automatically for custom endpoints." },
  s3_enable_kms: { isNeeded: false, text: "Snapkeep uses KMS if a KMS key is set." },
  service_principal_id: { isNeeded: true, text: noPrincipal },
  service_principal_secret: { isNeeded: true, text: noPrincipal },
  tenant_id: { isNeeded: true, text: noPrincipal },
};

/** Azure's national clouds have their own domains. */
const azureClouds: Record<string, string> = {
  AZURECHINACLOUD: "core.chinacloudapi.cn",
  AZUREUSGOVERNMENTCLOUD: "core.usgovcloudapi.net",
};

/** Whether the agent uses this location. The documented example lists all of them, with empty values. */
export function isAgentDestinationUsed(kind: string, agentSettings: Record<string, string>): boolean {
  const requiredKey = {
    local_storage: "path",
    aws_storage: "s3_bucket",
    azure_blob_storage: "container_name",
    google_storage: "bucket",
  }[kind];
  return requiredKey === undefined || Boolean(agentSettings[requiredKey]);
}

/** Ignores keys that need a session token, because they expire within hours. */
export function omitTemporaryCredentials({ ...settings }: Record<string, string>): Record<string, string> {
  if (settings.session_token) {
    delete settings.access_key_id;
    delete settings.secret_access_key;
  }
  return settings;
}

export const isMappedAgentSetting = (kind: string, key: string): boolean =>
  Object.hasOwn(knownKeys[kind] ?? {}, key);
export const findUnmappedSetting = (key: string) =>
  Object.hasOwn(otherKeys, key) ? otherKeys[key] : undefined;

/**
 * @returns the reason if Snapkeep can't use the location
 * @throws AppError with the name of an invalid value
 */
export function convertAgentDestination(
  kind: string,
  agentSettings: Record<string, string>,
): DriverConfig | string {
  const driverFields = Object.fromEntries(
    Object.entries(knownKeys[kind] ?? {})
      .filter(([key]) => agentSettings[key])
      .map(([key, name]) => [name, agentSettings[key]]),
  );
  const parseDriverConfigOrThrow = (config: object): DriverConfig => {
    const parsed = tryParseInput(driverConfig, config);
    if (parsed.fault === null) return parsed.data;
    const { fault } = parsed;
    const key = Object.entries(knownKeys[kind] ?? {}).find(([, name]) => name === fault.path[0])?.[0];
    const userMessage = `${[kind, key].filter(Boolean).join(".")}: ${fault.words}.`;
    throw new AppError("invalid_input", userMessage);
  };
  switch (kind) {
    case "local_storage": {
      const { path: folder = "" } = driverFields;
      // The agent's working directory is unknown, so a relative path is refused.
      return parseDriverConfigOrThrow({
        kind: "folder",
        path: path.isAbsolute(folder) ? path.resolve(folder) : folder,
      });
    }
    case "aws_storage": {
      const prefix = `${(driverFields.prefix ?? "consul-snapshot").replace(/\/$/, "")}/`;
      return parseDriverConfigOrThrow({ kind: "s3", ...driverFields, prefix });
    }
    case "azure_blob_storage": {
      const { environment = "", account = "", ...others } = driverFields;
      if (agentSettings.service_principal_id && others.key === undefined)
        return `${noPrincipal} Add the container on the Destinations page.`;
      if (others.key === undefined && account !== "")
        return "It has no account key. Add the container on the Destinations page, with a key or the host's identity.";
      const cloud = azureClouds[environment.toUpperCase()];
      const address = cloud === undefined ? account : `https://${account}.blob.${cloud}`;
      // The agent has no prefix there, and existing archives should be found.
      return parseDriverConfigOrThrow({ kind: "azure", ...others, account: address, prefix: "" });
    }
    default:
      return "Snapkeep uses Google Cloud Storage through its S3 API with HMAC keys. Add the bucket on the Destinations page.";
  }
}

export function suggestDestinationName(config: DriverConfig): string {
  switch (config.kind) {
    case "folder":
      return config.path;
    case "s3":
      return config.bucket;
    case "azure":
      return config.container;
    default:
      return config satisfies never;
  }
}
