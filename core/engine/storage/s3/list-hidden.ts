import {
  ListObjectVersionsCommand,
  type ListObjectVersionsCommandInput,
  type S3Client,
} from "@aws-sdk/client-s3";
import type { HiddenObject } from "../contract.ts";
import { toListablePrefix } from "./address.ts";

/**
 * Lists the last version of each deleted name. S3 lists the versions of a name together and newest first, also across
 * pages. If the first one isn't the latest, a delete marker is.
 */
export async function* listHiddenObjects(
  client: S3Client,
  { Bucket, prefix, signal }: { Bucket: string; prefix: string; signal: AbortSignal },
  start: string,
): AsyncGenerator<HiddenObject> {
  let request: ListObjectVersionsCommandInput = { Bucket, Prefix: toListablePrefix(`${prefix}${start}`) };
  let previousKey: string | null = null;
  for (;;) {
    const page = await client.send(new ListObjectVersionsCommand(request), { abortSignal: signal });
    for (const { Key = "", VersionId, IsLatest, Size = 0, LastModified = new Date(0) } of page.Versions ??
      []) {
      if (Key.startsWith(prefix) && Key !== previousKey && IsLatest === false && VersionId !== undefined)
        yield { name: Key.slice(prefix.length), version: VersionId, bytes: Size, changedAt: LastModified };
      previousKey = Key;
    }
    if (!page.IsTruncated || !page.NextKeyMarker) return;
    request = { ...request, KeyMarker: page.NextKeyMarker, VersionIdMarker: page.NextVersionIdMarker };
  }
}
