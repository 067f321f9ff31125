import type { TargetPolicy } from "#core/kernel/target-policy.ts";
import type { PlaceConfig, RemovablePlace } from "./contract.ts";
import { createFolderPlace } from "./folder-place.ts";

/** Opens a destination for copies. A cloud's SDK is only loaded if it is used. */
export async function openPlace(
  config: PlaceConfig,
  { targets, signal }: { targets: TargetPolicy; signal: AbortSignal },
): Promise<RemovablePlace> {
  switch (config.kind) {
    case "folder":
      return createFolderPlace(config.path, signal);
    case "s3":
      return (await import("./s3/index.ts")).createS3Place(config, { targets, signal });
    case "azure":
      return (await import("./azure/index.ts")).createAzurePlace(config, { targets, signal });
    default:
      return config satisfies never;
  }
}

/** For an address without a region, or with that of the new host: the settings with the bucket's own region. */
export async function withOwnRegion(config: PlaceConfig, targets: TargetPolicy): Promise<PlaceConfig> {
  if (config.kind !== "s3") return config;
  return { ...config, region: await (await import("./s3/region.ts")).findRegion(config, targets) };
}
