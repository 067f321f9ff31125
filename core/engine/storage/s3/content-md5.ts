import { getFips, hash } from "node:crypto";
import type { S3Client } from "@aws-sdk/client-s3";

const lockable = new Set(["PutObjectCommand", "UploadPartCommand", "PutObjectRetentionCommand"]);

/** A system in FIPS mode has no MD5. The SDK's own checksums are sent there, which AWS accepts, too. */
export const hasMd5 = getFips() === 0;

/**
 * A bucket that locks new objects requires a checksum, also if the lock is the bucket's default. All services accept
 * Content-MD5, and some reject the SDK's newer headers.
 */
export function addContentMd5Middleware({ middlewareStack }: S3Client): void {
  if (!hasMd5) return;
  middlewareStack.add(
    (next, { commandName = "" }) =>
      async (args) => {
        const request = args.request as { body?: Buffer | string; headers: Record<string, string> };
        if (!lockable.has(commandName) || request.body === undefined) return next(args);
        const others = Object.entries(request.headers).filter(
          ([name]) => !/^x-amz-(?:sdk-)?checksum-/i.test(name),
        );
        const md5 = hash("md5", request.body, "base64");
        const headers = { ...Object.fromEntries(others), "content-md5": md5 };
        return next({ ...args, request: Object.assign(request, { headers }) });
      },
    { step: "build", priority: "low", name: "sendContentMd5" },
  );
}
