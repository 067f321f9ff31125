import { isFields } from "../records/msgpack-reader.ts";
import type { FieldValue } from "../records/visitor.ts";

const pairsMax = 64;
const keyBytesMax = 128;
const valueBytesMax = 512;
/** The only reserved key that users can set, and only on mesh gateways. */
const federationKey = "consul-wan-federation";

/** Whether Consul accepts a service with this metadata. Each restore checks it again. */
export function isServiceMetaTaken(serviceKind: string, meta: FieldValue | undefined): boolean {
  if (!isFields(meta)) {
    return true;
  }
  const pairs = Object.entries(meta);
  return pairs.length <= pairsMax && pairs.every(([key, value]) => isPairTaken(serviceKind, key, value));
}

function isPairTaken(serviceKind: string, key: string, value: FieldValue): boolean {
  if (key.length > keyBytesMax || !/^[a-zA-Z0-9_-]+$/.test(key)) {
    return false;
  }
  if (key.startsWith("consul-") && !(key === federationKey && serviceKind === "mesh-gateway")) {
    return false;
  }
  return typeof value === "string"
    ? Buffer.byteLength(value) <= valueBytesMax
    : !(value instanceof Uint8Array) || value.length <= valueBytesMax;
}
