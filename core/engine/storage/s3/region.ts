import { ListObjectsV2Command } from "@aws-sdk/client-s3";
import { z } from "zod";
import { defer } from "#core/kernel/disposal.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { DriverConfig } from "../contract.ts";
import { toListablePrefix } from "./address.ts";
import { createS3Client } from "./connect.ts";
import { toS3Error } from "./errors.ts";

/** It becomes a part of the host name. */
const region = z.string().regex(/^[\w-]{1,64}$/);
/** A refusal names the bucket's region in a header, or only in its text. */
const namedRegion = z.union([
  z
    .object({ $response: z.object({ headers: z.object({ "x-amz-bucket-region": region }) }) })
    .transform(({ $response }) => $response.headers["x-amz-bucket-region"]),
  z.object({ Region: region }).transform(({ Region }) => Region),
]);

/** Asks a bucket for its region. @throws AppError if it can't be listed for another reason. */
export async function fetchBucketRegion(
  config: Extract<DriverConfig, { kind: "s3" }>,
  targets: TargetPolicy,
): Promise<string> {
  const client = createS3Client(config, targets);
  using _client = defer(() => client.destroy());
  try {
    await client.send(
      new ListObjectsV2Command({
        Bucket: config.bucket,
        Prefix: toListablePrefix(config.prefix),
        MaxKeys: 1,
      }),
    );
    return config.region;
  } catch (error) {
    const reportedRegion = namedRegion.safeParse(error).data ?? config.region;
    if (reportedRegion === config.region)
      throw toS3Error(error, `list ${config.bucket}`, config, targets.proxies);
    return reportedRegion;
  }
}
