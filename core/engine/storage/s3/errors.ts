import type { AppError } from "#core/kernel/errors.ts";
import { formatProxyHint, type Proxies } from "#core/kernel/network/proxies.ts";
import { createRedactedRemoteError } from "#core/kernel/text/foreign-text.ts";
import { describeConnectionError } from "../connection-text.ts";

const needsHost =
  "The service requires the bucket in the hostname. Set the addressing style to virtual-hosted.";

const advice: Record<string, string> = {
  AccessDenied:
    "The key doesn't have permission. The destination's edit form shows the required permissions.",
  InvalidObjectState:
    "The object is in an archive storage class, such as Glacier. Restore it there, and change the bucket's lifecycle rule.",
  "KMS.DisabledException": "The KMS key is disabled.",
  "KMS.KMSInvalidStateException": "The KMS key is pending deletion, or can't be used for another reason.",
  "KMS.NotFoundException": "The KMS key doesn't exist.",
  InvalidAccessKeyId: "The access key doesn't exist.",
  SignatureDoesNotMatch: "The secret key is wrong.",
  NoSuchBucket: "The bucket doesn't exist.",
  PermanentRedirect: "The bucket is in another region.",
  CredentialsProviderError: "No credentials in the destination or the environment.",
  ExpiredToken: "The key has expired.",
  RequestTimeTooSkewed: "The Snapkeep host's clock is wrong.",
  InvalidToken: "The session token is wrong.",
  SecondLevelDomainForbidden: needsHost,
  PathStyleDomainForbidden: needsHost,
  InvalidPathAccess: needsHost,
  VirtualHostDomainRequired: needsHost,
  SlowDown: "The service is overloaded.",
  TimeoutError: "The connection was lost or timed out.",
};

/** Alibaba has a code for a locked object. AWS and Google use "access denied" and explain it in the text. */
const lockedName = /^FileImmutable$/;
const lockedText = /protected by object lock|retention policy/i;
const lockedAdvice = "The object is locked. Nobody can change or delete it until its retention period ends.";

/** A service that reads the endpoint's path as the bucket stores objects, but takes a listing for the name of one. */
const listedAsObject =
  "The service responded with NoSuchKey. If the endpoint contains a bucket or a folder, enter those as the bucket and the prefix instead.";
const findAdvice = (name: string, verb: string): string | undefined =>
  name === "NoSuchKey" && verb.startsWith("list") ? listedAsObject : advice[name];

/** Stands for the endpoint that the SDK derives from the region. */
const awsEndpoint = "https://s3.amazonaws.com";

type Access = { endpoint: string; accessKeyId: string; secretAccessKey: string; sessionToken: string };

/** @param config everything that the service was given. */
export function toS3Error(error: unknown, verb: string, config: Access, proxies: Proxies): AppError {
  const { name = "", message = String(error) } = error instanceof Error ? error : {};
  const isLocked =
    lockedName.test(name) || lockedText.test(`${message} ${Reflect.get(Object(error), "Details")}`);
  const explanation = isLocked ? lockedAdvice : (findAdvice(name, verb) ?? describeConnectionError(error));
  const help = formatProxyHint(proxies, config.endpoint || awsEndpoint, error);
  return createRedactedRemoteError(
    {
      code: isLocked ? "conflict" : "storage_failed",
      userMessage: explanation === undefined ? `Can't ${verb}.` : `Can't ${verb}: ${explanation}${help}`,
    },
    {
      said: explanation === undefined ? [...new Set([name, message])].join(": ") : "",
      secrets: [config.secretAccessKey, config.sessionToken, config.accessKeyId],
      cause: error,
    },
  );
}
