import type { addressingStyles } from "../names.ts";

type AddressingStyle = (typeof addressingStyles)[number];
type Named = { bucket: string; endpoint: string; addressingStyle: AddressingStyle };

/** Services that refuse requests with the bucket in the path. */
const virtualOnly = /\.(?:aliyuncs|myhuaweicloud|myqcloud|volces)\.com$/;
/**
 * Services that show addresses with the bucket's name in front. Elsewhere, a bucket `minio` can be at
 * `minio.example.com`.
 */
const virtualToo =
  /^(?:.+\.)?s3[.-]|\.(?:digitaloceanspaces|linodeobjects|vultrobjects|your-objectstorage)\.com$|^storage\.googleapis\.com$/;

/**
 * The address of a bucket: `https://endpoint/bucket` or `https://bucket.endpoint`. If the endpoint was copied with the
 * bucket's name, the name is removed. Otherwise, all copies would go to a folder with that name.
 */
export function resolveBucketAddress({ bucket, endpoint, addressingStyle }: Named): {
  endpoint: string;
  isVirtual: boolean;
} {
  if (endpoint === "" || addressingStyle === "path") return { endpoint, isVirtual: endpoint === "" };
  const url = new URL(endpoint);
  const inHost = `${bucket.toLowerCase()}.`;
  const rest = url.hostname.startsWith(inHost) ? url.hostname.slice(inHost.length) : null;
  const isVirtual =
    addressingStyle === "virtual" ||
    virtualOnly.test(url.hostname) ||
    (rest !== null && virtualToo.test(rest));
  if (isVirtual && rest !== null) url.hostname = rest;
  if (url.pathname.replace(/\/$/, "") === `/${bucket}`) url.pathname = "/";
  return { endpoint: url.href.replace(/\/$/, ""), isVirtual };
}

/** The host of a bucket's service, for users. */
export function formatS3ServiceHost(bucket: Named): string {
  const { endpoint } = resolveBucketAddress(bucket);
  return endpoint === "" ? "AWS" : new URL(endpoint).host;
}

/** Before there were styles, the bucket was always in the path. Existing copies stay there. */
export function inferLegacyAddressingStyle({
  bucket,
  endpoint,
}: Omit<Named, "addressingStyle">): AddressingStyle {
  const isAsTyped =
    endpoint === "" ||
    resolveBucketAddress({ bucket, endpoint, addressingStyle: "auto" }).endpoint ===
      endpoint.replace(/\/$/, "");
  return isAsTyped ? "auto" : "path";
}

/**
 * The prefix to ask for in a listing. MinIO stores `.snapkeep-database/…`, but refuses to list `.`, which it takes for a
 * whole name. The listing can then have other names, too.
 */
export const toListablePrefix = (prefix: string): string => prefix.replace(/(?<=^|[/\\])\s*\.\.?$/, "");
