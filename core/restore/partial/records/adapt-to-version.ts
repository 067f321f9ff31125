import {
  hasConsulErrorText,
  isRefusedBeforeWork,
  parseUnknownFields,
  stripForwardingPrefix,
  toConsulResponseError,
} from "#core/engine/consul/index.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import {
  type ConsulResponse,
  isPlainFields,
  isZero,
  type KindEndpoint,
  type PlainFields,
  type PlainJsonValue,
} from "./kind.ts";

/**
 * Adapts a record to this Consul version, or returns the reason for a refusal. Unknown fields are removed if they are
 * empty. If they have a value, the record is refused, because it would be incomplete.
 */
export async function adaptToConsulVersion(
  endpoint: KindEndpoint,
  reading: PlanConnection,
  body: PlainFields,
): Promise<{ body: PlainFields } | { refusal: string }> {
  const response = await endpoint.testWrite(reading, body);
  const reducedBody = structuredClone(body);
  const { paths, name } = parseUnknownFields(response.text);
  const removedPaths = paths.filter((path) => removeEmptyField(reducedBody, path.split(/[.[\]]+/)));
  if (removedPaths.length > 0 || (name !== undefined && removeEmptyFieldsByName(reducedBody, name)))
    return adaptToConsulVersion(endpoint, reading, reducedBody);
  if (didTestWritePass(response)) return { body };
  const unknownFields = name === undefined ? paths : [name];
  return {
    refusal:
      unknownFields.length > 0
        ? `this Consul version doesn't support ${unknownFields.sort().join(", ")}`
        : `this Consul rejects it: ${toShortPrintableLine(stripForwardingPrefix(response.text))}`,
  };
}

/** @throws AppError if the response isn't about the record. */
function didTestWritePass(response: ConsulResponse): boolean {
  if (response.status === 200 || hasConsulErrorText("nothingToUpdate", response.text)) return true;
  const error = toConsulResponseError(response);
  // Another token may be used for applying the plan.
  if (error.code === "consul_denied") return true;
  if (
    error.code !== "consul_error" ||
    isRefusedBeforeWork(response) ||
    hasConsulErrorText("serverLost", response.text)
  )
    throw error;
  return false;
}

/** @returns whether the field existed and was empty. */
function removeEmptyField(from: PlainJsonValue, [name = "", ...rest]: readonly string[]): boolean {
  if (Array.isArray(from)) return removeEmptyField(from[Number(name)] ?? null, rest);
  if (!isPlainFields(from) || !(name in from)) return false;
  const inner = from[name] ?? null;
  if (rest.some((segment) => segment !== "")) return removeEmptyField(inner, rest);
  if (!isZero(inner)) return false;
  delete from[name];
  return true;
}

/** In these maps, users choose the names. */
const userMapFields = new Set(["Meta", "NodeMeta", "ServiceMeta"]);

/** Consul may only report the name. Removes all empty fields with it. */
function removeEmptyFieldsByName(from: PlainJsonValue, name: string): boolean {
  if (Array.isArray(from)) return from.filter((element) => removeEmptyFieldsByName(element, name)).length > 0;
  if (!isPlainFields(from)) return false;
  const isRemoved = name in from && isZero(from[name] ?? null);
  if (isRemoved) delete from[name];
  const inner = Object.entries(from).filter(
    ([key, value]) => !userMapFields.has(key) && removeEmptyFieldsByName(value, name),
  );
  return isRemoved || inner.length > 0;
}
