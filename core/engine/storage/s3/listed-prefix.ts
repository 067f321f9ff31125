import { HeadObjectCommand, ListObjectsV2Command, type S3Client } from "@aws-sdk/client-s3";
import { toListablePrefix } from "./address.ts";

type Where = { Bucket: string; prefix: string; signal: AbortSignal };

/**
 * How the names of a destination start in a listing. AWS keeps a leading slash. MinIO drops it from the name of an
 * object, but not from the prefix of a listing, which then finds nothing. On AWS, the prefix without the slash can belong
 * to another destination, so it only counts if one of its objects can also be read with the slash.
 */
export async function findListedPrefix(client: S3Client, { Bucket, prefix, signal }: Where): Promise<string> {
  const bare = prefix.replace(/^\/+/, "");
  if (bare === prefix) return prefix;
  const untilStopped = { abortSignal: signal };
  const fetchFirstObject = async (start: string) => {
    const request = new ListObjectsV2Command({ Bucket, Prefix: toListablePrefix(start), MaxKeys: 1 });
    return (await client.send(request, untilStopped)).Contents?.[0];
  };
  if ((await fetchFirstObject(prefix))?.Key?.startsWith(prefix)) return prefix;
  try {
    const listed = await fetchFirstObject(bare);
    if (!listed?.Key?.startsWith(bare)) return prefix;
    const Key = `${prefix}${listed.Key.slice(bare.length)}`;
    const { ETag } = await client.send(new HeadObjectCommand({ Bucket, Key }), untilStopped);
    return ETag === listed.ETag ? bare : prefix;
  } catch (error) {
    // A key can be limited to its own prefix.
    if (error instanceof Error && ["NotFound", "AccessDenied"].includes(error.name)) return prefix;
    throw error;
  }
}
