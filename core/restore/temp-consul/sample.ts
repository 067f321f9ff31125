import { hash } from "node:crypto";
import { z } from "zod";
import type { SampledKey } from "#core/engine/archive/identity/index.ts";
import { hasConsulErrorText } from "#core/engine/consul/index.ts";
import { sumBy } from "#core/kernel/collections/sum.ts";
import { DrillFailed, shortenToOneLine } from "./failure.ts";
import type { TempConsulApi } from "./http.ts";

/** A transaction can have 64 operations. Fewer keep a response with large values small. */
const keysPerTransaction = 16;

// JSON.parse would round flags beyond 2^53, so they are extracted from the text as strings.
const transactionSchema = z.object({
  Results: z
    .array(z.object({ KV: z.object({ Key: z.string(), Flags: z.string(), Value: z.string().nullable() }) }))
    .nullable(),
  Errors: z.array(z.object({ OpIndex: z.number(), What: z.string() })).nullable(),
});

/** How many keys could be read back, and how many of them have the archive's bytes and flags. */
type SampleRead = { readonly read: number; readonly equal: number };

/**
 * Reads keys back like any client. Consul 2.0 and later refuses some key names that its store contains, so no client
 * can read them. They aren't counted here, because the comparison of both archives covers their bytes.
 */
export async function countMatchingSampledKeys(
  api: TempConsulApi,
  keys: readonly SampledKey[],
): Promise<SampleRead> {
  const parts: SampleRead[] = [];
  for (let from = 0; from < keys.length; from += keysPerTransaction)
    parts.push(await countMatchingKeysInBatch(api, keys.slice(from, from + keysPerTransaction)));
  return sumSampleReads(parts);
}

function sumSampleReads(parts: readonly SampleRead[]): SampleRead {
  const sum = (pick: (part: SampleRead) => number) => sumBy(parts, (part) => pick(part));
  return { read: sum(({ read }) => read), equal: sum(({ equal }) => equal) };
}

async function countMatchingKeysInBatch(
  api: TempConsulApi,
  keys: readonly SampledKey[],
): Promise<SampleRead> {
  if (keys.length === 0) return { read: 0, equal: 0 };
  // A transaction instead of one path per key: HTTP paths can't contain control characters, and Go rewrites double
  // slashes.
  const gets = keys.map(({ key }) => ({ KV: { Verb: "get", Key: key } }));
  const { status, text } = await api.putJson("/v1/txn?consistent", gets);
  // One refused key name fails the whole transaction, and Consul doesn't say which. So the batch is halved.
  if (status === 400 && hasConsulErrorText("keyNameInvalid", text)) {
    const half = Math.ceil(keys.length / 2);
    if (keys.length === 1) return { read: 0, equal: 0 };
    return sumSampleReads([
      await countMatchingKeysInBatch(api, keys.slice(0, half)),
      await countMatchingKeysInBatch(api, keys.slice(half)),
    ]);
  }
  if (status !== 200 && status !== 409)
    throw new DrillFailed(
      `Consul responded with ${status} when Snapkeep read the sample of keys: ${shortenToOneLine(text)}`,
    );
  const { Results, Errors } = transactionSchema.parse(
    JSON.parse(text.replace(/"Flags": *(\d+)/g, '"Flags":"$1"')),
  );
  // A single missing key fails the whole transaction, so the others are requested again.
  const missingPositions = new Set((Errors ?? []).map((error) => error.OpIndex));
  if (missingPositions.size > 0) {
    const remainingKeys = keys.filter((_, at) => !missingPositions.has(at));
    return sumSampleReads([
      { read: missingPositions.size, equal: 0 },
      await countMatchingKeysInBatch(api, remainingKeys),
    ]);
  }
  if (status === 409)
    throw new DrillFailed("Consul rejected the request for the sample of keys without giving a reason.");
  const entriesByKey = new Map((Results ?? []).map(({ KV }) => [KV.Key, KV]));
  const equal = keys.filter(({ key, valueSha256, flags }) => {
    const kv = entriesByKey.get(key);
    return (
      kv !== undefined &&
      kv.Flags === flags &&
      hashSha256(Buffer.from(kv.Value ?? "", "base64")) === valueSha256
    );
  }).length;
  return { read: keys.length, equal };
}

const hashSha256 = (bytes: Buffer): string => hash("sha256", bytes);
