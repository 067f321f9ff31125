import type { Readable } from "node:stream";
import {
  DeleteObjectCommand,
  GetObjectCommand,
  GetObjectLockConfigurationCommand,
  GetObjectRetentionCommand,
  HeadBucketCommand,
  HeadObjectCommand,
  PutObjectRetentionCommand,
} from "@aws-sdk/client-s3";
import { AppError } from "#core/kernel/errors.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { DriverConfig, DriverLock, RemovableDriver } from "../contract.ts";
import { createS3Client } from "./connect.ts";
import { hasMd5 } from "./content-md5.ts";
import { toS3Error } from "./errors.ts";
import { abortOldUploads, removeOldTestObjects } from "./leftovers.ts";
import { listHiddenObjects } from "./list-hidden.ts";
import { listObjects } from "./list-objects.ts";
import { findListedPrefix } from "./listed-prefix.ts";
import { putInParts } from "./put-in-parts.ts";

type Config = Extract<DriverConfig, { kind: "s3" }>;

/** Two parts are in memory at a time. A thousand parts hold the largest archive that Consul writes. */
const partBytes = 16 * 1024 * 1024;

/** A bucket on AWS or on any service with the same protocol. */
export function createS3Driver(
  config: Config,
  { targets, signal }: { targets: TargetPolicy; signal: AbortSignal },
): RemovableDriver {
  const { bucket: Bucket, endpoint, prefix, kmsKeyId, lockBy, lockDays, lockMode } = config;
  const hasLocks = lockBy === "rules" || lockDays > 0;
  const toDriverError = (error: unknown, verb: string) => toS3Error(error, verb, config, targets.proxies);
  const client = createS3Client(config, targets);
  const untilStopped = { abortSignal: signal };
  const toObjectKey = (name: string): string => `${prefix}${name}`;
  const toObjectParams = (name: string, version: string | null) => ({
    Bucket,
    Key: toObjectKey(name),
    ...(version === null ? {} : { VersionId: version }),
  });
  const resolveListParams = async () => ({
    Bucket,
    signal,
    prefix: await findListedPrefix(client, { Bucket, prefix, signal }),
  });
  const encrypted =
    kmsKeyId === "" ? {} : { ServerSideEncryption: "aws:kms" as const, SSEKMSKeyId: kmsKeyId };
  const needsCrc = !hasMd5 && (hasLocks || endpoint === "");

  const toLockParams = (date: Date) => ({
    ObjectLockMode: lockMode,
    ObjectLockRetainUntilDate: date,
  });
  /**
   * Reads the actual lock from the bucket, not the requested one. For a hidden object, some services only return it
   * with a separate request.
   */
  async function readLock(name: string, version: string | null): Promise<DriverLock | null> {
    const where = toObjectParams(name, version);
    const head = await client.send(new HeadObjectCommand(where), untilStopped);
    const isFinal = head.ObjectLockMode === "COMPLIANCE";
    if (head.ObjectLockRetainUntilDate !== undefined)
      return { until: head.ObjectLockRetainUntilDate, isFinal };
    const response = await client
      .send(new GetObjectRetentionCommand(where), untilStopped)
      .catch(ignoreMissingLock);
    const { RetainUntilDate: until, Mode } = response?.Retention ?? {};
    return until === undefined ? null : { until, isFinal: Mode === "COMPLIANCE" };
  }
  /** Also finds a lock that the bucket's default created. Only versions can be locked. */
  async function readEffectiveLock(name: string, version: string | null): Promise<DriverLock | null> {
    if (hasLocks) return readLock(name, version);
    // Snapkeep asked for no lock, so no error of this extra request may fail a copy that is already written.
    return version === null ? null : readLock(name, version).catch(() => null);
  }
  /** For a missing object, some services return the same error as for a missing bucket. */
  const assertBucket = () =>
    client.send(new HeadBucketCommand({ Bucket }), untilStopped).catch((error: unknown) => {
      if (error instanceof Error && error.name === "NotFound") error.name = "NoSuchBucket";
      throw error;
    });
  const deleteVersion = (name: string, version: string | null) =>
    client.send(new DeleteObjectCommand(toObjectParams(name, version)), untilStopped);
  /** In a bucket with versions, deleting a name only hides the object. @returns null if the name doesn't exist. */
  async function fetchCurrentVersion(name: string): Promise<{ version: string | null } | null> {
    const head = await client
      .send(new HeadObjectCommand(toObjectParams(name, null)), untilStopped)
      .catch((error: unknown) => {
        if (error instanceof Error && error.name === "NotFound") return null;
        throw error;
      });
    return head === null ? null : { version: head.VersionId ?? null };
  }

  return {
    signal,
    async put(name, source, { bytes, lock, lockUntil }) {
      const days = lock === "day" || lockBy === "rules" ? 1 : lockDays;
      const until = (lockBy === "rules" && lockUntil) || new Date(Date.now() + days * dayMs);
      const object = {
        Bucket,
        Key: toObjectKey(name),
        ...encrypted,
        ...(needsCrc ? { ChecksumAlgorithm: "CRC32" as const } : {}),
        ...(hasLocks && lock !== "none" ? toLockParams(until) : {}),
      };
      const parts = { partBytes: Math.max(partBytes, Math.ceil(bytes / 9_000)), signal };
      try {
        const { VersionId: version = null } = await putInParts(client, object, source, parts);
        const objectLock = lock === "none" ? null : await readEffectiveLock(name, version);
        return { version, lockedUntil: objectLock?.until ?? null };
      } catch (error) {
        throw toDriverError(error, `write to ${Bucket}`);
      }
    },
    async open(name, version = null) {
      try {
        const { Body } = await client.send(new GetObjectCommand(toObjectParams(name, version)), untilStopped);
        return (Body as Readable | undefined) ?? null;
      } catch (error) {
        if (error instanceof Error && ["NoSuchKey", "NoSuchVersion"].includes(error.name)) return null;
        throw toDriverError(error, `read from ${Bucket}`);
      }
    },
    async check() {
      if (!hasLocks) return;
      const response = await client
        .send(new GetObjectLockConfigurationCommand({ Bucket }), untilStopped)
        .catch((error: unknown) => toDriverError(error, `read the Object Lock settings of ${Bucket}`));
      if (
        !(response instanceof AppError) &&
        response.ObjectLockConfiguration?.ObjectLockEnabled === "Enabled"
      )
        return;
      const isRefused = response instanceof AppError;
      const userMessage = `${Bucket} has no Object Lock, so its copies can be deleted.${isRefused ? ` ${response.userMessage}` : ""}`;
      throw new AppError("storage_failed", userMessage, { ...(isRefused ? { said: response.said } : {}) });
    },
    async remove(name, version = null) {
      try {
        const target = version === null ? await fetchCurrentVersion(name) : { version };
        if (target === null) await assertBucket();
        else await deleteVersion(name, target.version);
      } catch (error) {
        throw toDriverError(error, `delete from ${Bucket}`);
      }
    },
    async endTrial(name, { version, lockedUntil }) {
      if (hasLocks && lockedUntil === null) {
        // The object may have a lock that the key can't see. It can only be hidden then.
        await deleteVersion(name, version)
          .catch(() => deleteVersion(name, null))
          .catch(() => undefined);
        const userMessage = `${Bucket} shows no lock on the test object. The key needs s3:GetObjectRetention, or the service doesn't lock objects.`;
        throw new AppError("storage_failed", userMessage);
      }
      try {
        if (lockedUntil === null) return void (await deleteVersion(name, version));
        // A locked object can only be hidden for now. The delete marker is a version, too, so this tests both
        // permissions.
        const { VersionId: hiding } = await deleteVersion(name, null);
        if (hiding === undefined) return;
        await deleteVersion(name, hiding);
        await deleteVersion(name, null);
      } catch (error) {
        throw toDriverError(error, `delete from ${Bucket}`);
      }
    },
    async tidyUp(leftovers) {
      try {
        const where = await resolveListParams();
        const count = await abortOldUploads(client, where, leftovers);
        await removeOldTestObjects(client, where, leftovers);
        return count;
      } catch (error) {
        throw toDriverError(error, `list unfinished uploads in ${Bucket}`);
      }
    },
    async *list(start = "") {
      try {
        yield* listObjects(client, await resolveListParams(), start);
      } catch (error) {
        throw toDriverError(error, `list ${Bucket}`);
      }
    },
    versions: {
      async isHidden(name, version) {
        try {
          const current = await fetchCurrentVersion(name);
          // A service that names no version here gives no reason to doubt the one of `put`.
          return current === null || (current.version ?? version) !== version;
        } catch (error) {
          throw toDriverError(error, `read from ${Bucket}`);
        }
      },
      async findCurrent(name) {
        try {
          return (await fetchCurrentVersion(name))?.version ?? null;
        } catch (error) {
          throw toDriverError(error, `read from ${Bucket}`);
        }
      },
      async *listHidden(start) {
        try {
          yield* listHiddenObjects(client, await resolveListParams(), start);
        } catch (error) {
          throw toDriverError(error, `list the versions in ${Bucket}`);
        }
      },
    },
    async lock(name, version, until) {
      if (!hasLocks) return null;
      try {
        // Changing the mode would need the permission to remove locks. New settings only apply to new copies.
        const before = await readLock(name, version);
        const currentMode = before?.isFinal ? "COMPLIANCE" : "GOVERNANCE";
        const Retention = { Mode: before === null ? lockMode : currentMode, RetainUntilDate: until } as const;
        await client.send(
          new PutObjectRetentionCommand({ ...toObjectParams(name, version), Retention }),
          untilStopped,
        );
        return (await readLock(name, version))?.until ?? null;
      } catch (error) {
        throw toDriverError(error, `lock a copy in ${Bucket}`);
      }
    },
    async readLock(name, version) {
      try {
        return await readLock(name, version);
      } catch (error) {
        throw toDriverError(error, `read an object lock in ${Bucket}`);
      }
    },
    close: () => client.destroy(),
  };
}

/** The errors of a bucket if an object has no lock, if it doesn't support locks, and if the key can't read them. */
const noLock = ["NoSuchObjectLockConfiguration", "InvalidRequest", "AccessDenied", "NotImplemented"];

function ignoreMissingLock(error: unknown): null {
  if (error instanceof Error && noLock.includes(error.name)) return null;
  throw error;
}
