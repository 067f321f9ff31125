import { homedir } from "node:os";
import { S3Client } from "@aws-sdk/client-s3";
import { AppError } from "#core/kernel/errors.ts";
import { readCaFile } from "#core/kernel/network/ca-file.ts";
import { noProxies } from "#core/kernel/network/proxies.ts";
import { parseIpLiteral, type TargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { DriverConfig } from "../contract.ts";
import { createHttpAgent } from "../http-agent.ts";
import { resolveBucketAddress } from "./address.ts";
import { addContentMd5Middleware } from "./content-md5.ts";

const patienceMs = 60_000;

/** @throws AppError `invalid_input` when the address isn't allowed, or the CA file can't be used. */
export function createS3Client(
  config: Extract<DriverConfig, { kind: "s3" }>,
  targets: TargetPolicy,
): S3Client {
  setFallbackHomeVariable();
  const { region, accessKeyId, secretAccessKey, sessionToken } = config;
  const { endpoint, isVirtual } = resolveBucketAddress(config);
  assertEndpointIpAllowed(endpoint, targets);
  const ca = readCaFile(config.caFile);
  const credentials = { accessKeyId, secretAccessKey, ...(sessionToken === "" ? {} : { sessionToken }) };
  const client = new S3Client({
    region,
    ...(endpoint === "" ? {} : { endpoint, forcePathStyle: !isVirtual }),
    credentials: accessKeyId === "" ? createHostCredentialsProvider(region, targets, ca) : credentials,
    // Other services respond with 501 to unknown checksums. Snapkeep reads copies back and verifies them anyway.
    requestChecksumCalculation: "WHEN_REQUIRED",
    responseChecksumValidation: "WHEN_REQUIRED",
    maxAttempts: 4,
    requestHandler: createConnectionOptions(targets, ca),
  });
  addContentMd5Middleware(client);
  return client;
}

const createConnectionOptions = (targets: TargetPolicy, ca: string | undefined) => ({
  httpAgent: createHttpAgent("http:", { targets, ca }),
  httpsAgent: createHttpAgent("https:", { targets, ca }),
  connectionTimeout: 10_000,
  socketTimeout: patienceMs,
});

/** The SDK asks STS over the connections of its client, so the host's identity comes from a client without a proxy. */
function createHostCredentialsProvider(region: string, targets: TargetPolicy, ca: string | undefined) {
  const direct = new S3Client({
    region,
    requestHandler: createConnectionOptions({ ...targets, proxies: noProxies }, ca),
  });
  return () => direct.config.credentials().finally(() => direct.destroy());
}

/** Names are checked when they are resolved. IP addresses aren't resolved and are checked here. */
function assertEndpointIpAllowed(endpoint: string, targets: TargetPolicy): void {
  const literal = endpoint === "" ? null : parseIpLiteral(new URL(endpoint).hostname);
  const refusal = literal === null ? null : targets.findRefusalReason(literal);
  if (refusal !== null) throw new AppError("invalid_input", `${refusal}.`);
}

/** The SDK looks for ~/.aws even if it has a key, and fails for a UID without a name, as in many containers. */
function setFallbackHomeVariable(): void {
  try {
    homedir();
  } catch {
    process.env.HOME = "/nonexistent";
  }
}
