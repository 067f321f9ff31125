import { quoteForShell } from "#core/kernel/text/format-text.ts";
import { formatAccountForAddress, parseAzureAccess } from "./azure/access.ts";
import { toFolderPrefix } from "./driver-address.ts";
import type { DriverConfig } from "./driver-config.ts";
import { formatS3ServiceHost, resolveBucketAddress } from "./s3/address.ts";

type RestoreLocation = {
  /** As `snapkeep backup --restore` accepts it. */
  address: string;
  /** The host, if the address doesn't tell it. */
  service: string | null;
  /** For a shell, without credentials. Unlike the address, it can't also mean another prefix. */
  restoreCommand: string;
};

type Parts = { root: string; prefix: string; variables: Record<string, string>; flags: string[] };

/** How to restore Snapkeep from a destination. `parseDestinationAddress` reads the result. */
export function toRestoreLocation(config: DriverConfig): RestoreLocation | null {
  switch (config.kind) {
    case "folder":
      return { address: config.path, service: null, restoreCommand: formatRestoreCommand(config.path) };
    case "s3":
      return toLocation(toBucketParts(config), formatS3ServiceHost(config));
    case "azure":
      return toContainerLocation(config);
    default:
      return config satisfies never;
  }
}

const formatRestoreCommand = (address: string): string =>
  `snapkeep backup --restore ${quoteForShell(address)}`;

function toLocation({ root, prefix, variables, flags }: Parts, service: string | null): RestoreLocation {
  const address = `${root}${prefix}`;
  const commandParts = [
    ...Object.entries(variables).map(([name, value]) => `${name}=${quoteForShell(value)}`),
    // With "=", a prefix can start with a dash.
    toFolderPrefix(prefix) === prefix
      ? formatRestoreCommand(address)
      : `${formatRestoreCommand(root)} --prefix=${quoteForShell(prefix)}`,
    ...flags,
  ];
  return { address, service, restoreCommand: commandParts.join(" ") };
}

function toBucketParts(config: DriverConfig & { kind: "s3" }): Parts {
  const { bucket, prefix, endpoint, region, addressingStyle } = config;
  const configured = resolveBucketAddress(config);
  const automatic = resolveBucketAddress({ ...config, addressingStyle: "auto" });
  const isAutomatic =
    configured.isVirtual === automatic.isVirtual &&
    configured.endpoint.replace(/\/$/, "") === automatic.endpoint;
  return {
    root: `s3://${bucket}/`,
    prefix,
    variables: {
      ...(endpoint !== "" && { AWS_ENDPOINT_URL: endpoint }),
      // Not every service names the region of a bucket, and some of AWS's regions have endpoints of their own.
      ...(region !== "us-east-1" && { AWS_REGION: region }),
    },
    flags: isAutomatic ? [] : [`--addressing-style=${addressingStyle}`],
  };
}

function toContainerLocation(config: DriverConfig & { kind: "azure" }): RestoreLocation | null {
  const access = parseAzureAccess(config);
  if ("problem" in access) return null;
  const { endpoint, container } = access;
  const name = formatAccountForAddress(access);
  const isImplied = [`https://${name}`, `https://${name}.blob.core.windows.net`].includes(endpoint);
  const variables = {
    ...(!isImplied && { AZURE_STORAGE_SERVICE_ENDPOINT: endpoint }),
    ...(config.signIn === "identity" && { AZURE_STORAGE_AUTH_MODE: "login" }),
  };
  const parts = { root: `azure://${name}/${container}/`, prefix: config.prefix, variables, flags: [] };
  return toLocation(parts, isImplied ? null : new URL(endpoint).host);
}
