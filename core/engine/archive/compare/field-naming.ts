// Who chose the names in a map. That decides whether an empty value equals a missing one. Browser-safe.

/**
 * - `fields`: Consul's own names. Versions differ in which fields they write, so an empty field equals a missing one.
 * - `keys`: users chose the names, and each has one of Consul's structures below it. Even an empty entry counts.
 * - `free`: users chose the names on all levels.
 */
export type FieldNaming = "fields" | "keys" | "free";

/**
 * Settings with users' own names, and two blocks of limits with optional numbers: 0 connections is a limit there, and a
 * missing number is Envoy's default.
 */
const freeMaps: ReadonlySet<string> = new Set([
  "Add",
  "Annotations",
  "Arguments",
  "BindVars",
  "Config",
  "Features",
  "Labels",
  "LegacyMeta",
  "Limits",
  "Meta",
  "NodeMeta",
  "PassiveHealthCheck",
  "ServiceMeta",
  "Set",
  "Settings",
]);

/** With the parent's name where the same name is also used for a structure. */
const keyedMaps: ReadonlySet<string> = new Set([
  "TaggedAddresses",
  "Definition.Header",
  "Entry.Failover",
  "Entry.Subsets",
]);

/**
 * Structures that users can leave out. Every load keeps an empty one, so it never equals a missing one. Structures that
 * Consul always writes are different: newer versions have more of them.
 */
const optionalBlocks: ReadonlySet<string> = new Set([
  "CacheConfig",
  "CookieConfig",
  "Defaults",
  "Destination",
  "Forwarding",
  "HTTP",
  "Incoming",
  "JSONWebKeySet",
  "JWT",
  "LeastRequestConfig",
  "LoadBalancer",
  "Local",
  "Locality",
  "Match",
  "Outgoing",
  "Override",
  "Peering",
  "PrioritizeByLocality",
  "RateLimits",
  "Redirect",
  "Remote",
  "RequestNormalization",
  "RetryFilter",
  "RetryPolicy",
  "RetryPolicyBackOff",
  "RingHashConfig",
  "SDS",
  "TimeoutFilter",
  "URLRewrite",
  "UpstreamConfig",
]);

/** Who chose the names in the map below `name`. */
export function classifyNestedNames(
  outer: FieldNaming,
  name: string,
  parent: string | number | undefined,
): FieldNaming {
  if (outer === "free" || freeMaps.has(name)) {
    return "free";
  }
  return outer === "fields" && (keyedMaps.has(name) || keyedMaps.has(`${parent}.${name}`))
    ? "keys"
    : "fields";
}

export function isOptionalBlock(name: string): boolean {
  return optionalBlocks.has(name);
}
