import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { DriverConfig, RemovableDriver } from "./contract.ts";
import { wrapPutToDestroySource } from "./destroying-source.ts";
import { createFolderDriver } from "./folder-driver.ts";

type Connection = { targets: TargetPolicy; signal: AbortSignal };

/** Opens a destination for copies. */
export async function openDriver(config: DriverConfig, connection: Connection): Promise<RemovableDriver> {
  const driver = await createDriver(config, connection);
  return { ...driver, put: wrapPutToDestroySource(driver.put) };
}

/** A cloud's SDK is only loaded if it is used. */
async function createDriver(config: DriverConfig, { targets, signal }: Connection): Promise<RemovableDriver> {
  switch (config.kind) {
    case "folder":
      return createFolderDriver(config.path, signal);
    case "s3":
      return (await import("./s3/index.ts")).createS3Driver(config, { targets, signal });
    case "azure":
      return (await import("./azure/index.ts")).createAzureDriver(config, { targets, signal });
    default:
      return config satisfies never;
  }
}

/** For an address without a region, or with that of the new host: the settings with the bucket's own region. */
export async function resolveBucketRegion(
  config: DriverConfig,
  targets: TargetPolicy,
): Promise<DriverConfig> {
  if (config.kind !== "s3") return config;
  return { ...config, region: await (await import("./s3/region.ts")).fetchBucketRegion(config, targets) };
}
