import { PassThrough, type Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ContainerClient } from "@azure/storage-blob";
import { AppError } from "#core/kernel/errors.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { DriverConfig, RemovableDriver } from "../contract.ts";
import { azureSasPermissions } from "../names.ts";
import { parseAzureAccess } from "./access.ts";
import { createAzureContainerClient } from "./connect.ts";
import { getAzureErrorCode, toAzureError } from "./errors.ts";

type Config = Extract<DriverConfig, { kind: "azure" }>;

/** Three blocks are in memory at a time. A blob can have 50,000 blocks, which is 400 GB. */
const blockBytes = 8 * 1024 * 1024;
const blocksAtOnce = 3;

/** A container of Azure Blob Storage. Snapkeep leaves versions and locks to the account: Azurite, which the tests use, has neither. */
export function createAzureDriver(
  config: Config,
  { targets, signal }: { targets: TargetPolicy; signal: AbortSignal },
): RemovableDriver {
  const access = parseAzureAccess(config);
  if ("problem" in access) throw new AppError("invalid_input", `${access.problem}.`);
  const { container, sas } = access;
  const { prefix, caFile } = config;
  const listedPrefix = toListedPrefix(prefix);
  const toDriverError = (error: unknown, verb: string) => toAzureError(error, verb, access, targets.proxies);
  const { client, close } = createAzureContainerClient(access, {
    targets,
    signal,
    caFile,
    usesIdentity: config.signIn === "identity",
  });
  const getBlobClient = (name: string) => client.getBlockBlobClient(`${prefix}${name}`);

  return {
    signal,
    async put(name, source) {
      // A source that doesn't produce data, for example during encryption, doesn't notice the abort itself.
      const flow = new PassThrough({ highWaterMark: 1024 * 1024 });
      pipeline(source, flow, { signal }).catch(() => undefined);
      try {
        // The blocks are invisible until the last request lists them all. The service removes unused ones after a week.
        await getBlobClient(name).uploadStream(flow, blockBytes, blocksAtOnce);
        return { version: null, lockedUntil: null };
      } catch (error) {
        throw toDriverError(error, `write to ${container}`);
      }
    },
    async open(name) {
      try {
        const { readableStreamBody } = await getBlobClient(name).download();
        const body = readableStreamBody as Readable;
        const flow = new PassThrough({ highWaterMark: 1024 * 1024 }).once("close", () => body.destroy());
        body.once("error", (error) => flow.destroy(toDriverError(error, `read from ${container}`)));
        return body.pipe(flow);
      } catch (error) {
        if (getAzureErrorCode(error) === "BlobNotFound") return null;
        throw toDriverError(error, `read from ${container}`);
      }
    },
    async remove(name) {
      try {
        await getBlobClient(name).delete({ deleteSnapshots: "include" });
      } catch (error) {
        if (getAzureErrorCode(error) === "BlobNotFound") return;
        throw toDriverError(error, `delete from ${container}`);
      }
    },
    async *list(start = "") {
      try {
        for await (const { name, properties } of listBlobs(client, `${listedPrefix}${start}`)) {
          const { contentLength: bytes = 0, lastModified: changedAt, accessTier } = properties;
          yield {
            name: name.slice(listedPrefix.length),
            bytes,
            changedAt,
            isArchived: accessTier === "Archive",
          };
        }
      } catch (error) {
        throw toDriverError(error, `list ${container}`);
      }
    },
    async tidyUp({ trialPrefix, before }) {
      try {
        // Blobs that the container still locks stay.
        for await (const { name, properties } of listBlobs(client, `${listedPrefix}${trialPrefix}`))
          if (properties.lastModified < before)
            await client.deleteBlob(name, { deleteSnapshots: "include" }).catch(() => undefined);
      } catch (error) {
        throw toDriverError(error, `list ${container}`);
      }
      // The service removes unfinished uploads after a week.
      return 0;
    },
    lock: async () => null,
    async check() {
      const sasPermissions = new URLSearchParams(sas).get("sp");
      const missing = azureSasPermissions.filter(
        ({ letter }) => sasPermissions !== null && !sasPermissions.includes(letter),
      );
      if (missing.length === 0) return;
      const permissionList = missing.map(({ word, letter }) => `${word} (${letter})`).join(", ");
      throw new AppError("storage_failed", `The SAS is missing permissions: ${permissionList}.`);
    },
    close,
  };
}

/**
 * How the names of the blobs really start. A name travels in the path of a URL, which resolves `./` and `../`, and the
 * service stores a backslash as a slash. The prefix of a listing is compared as it is.
 */
function toListedPrefix(prefix: string): string {
  const escaped = prefix.split("/").map(encodeURIComponent).join("/");
  // The last letter stands for the rest of a name.
  const { pathname } = new URL(`https://account/${escaped}x`);
  return decodeURIComponent(pathname.slice(1, -1)).replaceAll("\\", "/");
}

async function* listBlobs(client: ContainerClient, prefix: string) {
  // A Data Lake account also lists its folders and marks them in their metadata.
  const pages = client.listBlobsFlat({ prefix, includeMetadata: true }).byPage({ maxPageSize: 1_000 });
  for await (const { segment } of pages)
    yield* segment.blobItems.filter(({ metadata }) => metadata?.hdi_isfolder !== "true");
}
