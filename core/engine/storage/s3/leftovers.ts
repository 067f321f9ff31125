import {
  AbortMultipartUploadCommand,
  DeleteObjectCommand,
  ListMultipartUploadsCommand,
  type ListMultipartUploadsCommandInput,
  type ListMultipartUploadsCommandOutput,
  ListObjectVersionsCommand,
  type S3Client,
} from "@aws-sdk/client-s3";
import type { LeftoverCriteria } from "../contract.ts";

type Marker = Pick<ListMultipartUploadsCommandInput, "KeyMarker" | "UploadIdMarker">;
type Where = { Bucket: string; prefix: string; signal: AbortSignal };

/** Unfinished uploads cost money, and lists of objects don't show them. @returns how many uploads were aborted. */
export async function abortOldUploads(
  client: S3Client,
  { Bucket, prefix, signal }: Where,
  { isOwn, before }: LeftoverCriteria,
): Promise<number> {
  const options = { abortSignal: signal };
  let count = 0;
  let from: Marker = {};
  do {
    // MinIO treats a prefix as a complete name and finds nothing.
    const request = new ListMultipartUploadsCommand({ Bucket, ...from });
    const page: ListMultipartUploadsCommandOutput = await client.send(request, options);
    for (const { Key = "", UploadId, Initiated } of page.Uploads ?? []) {
      const isOld = Initiated !== undefined && Initiated < before;
      if (!isOld || !Key.startsWith(prefix) || !isOwn(Key.slice(prefix.length))) continue;
      await client.send(new AbortMultipartUploadCommand({ Bucket, Key, UploadId }), options);
      count += 1;
    }
    from = page.IsTruncated ? { KeyMarker: page.NextKeyMarker, UploadIdMarker: page.NextUploadIdMarker } : {};
  } while (from.KeyMarker);
  return count;
}

/** Removes the objects of connection tests that were locked at the time. Objects that are still locked stay. */
export async function removeOldTestObjects(
  client: S3Client,
  { Bucket, prefix, signal }: Where,
  { trialPrefix, before }: LeftoverCriteria,
): Promise<void> {
  const options = { abortSignal: signal };
  const list = new ListObjectVersionsCommand({ Bucket, Prefix: `${prefix}${trialPrefix}` });
  const { Versions = [], DeleteMarkers = [] } = await client.send(list, options);
  for (const { Key, VersionId, LastModified } of [...Versions, ...DeleteMarkers]) {
    if (LastModified === undefined || LastModified >= before) continue;
    await client.send(new DeleteObjectCommand({ Bucket, Key, VersionId }), options).catch(() => undefined);
  }
}
