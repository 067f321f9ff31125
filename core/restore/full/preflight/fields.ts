import { readIndexRecords } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import {
  type DecodedFieldValue,
  isRecordFields,
  type RecordFields,
  type RecordKind,
} from "#core/engine/archive/index.ts";
import { type ConsulVersion, isOlder } from "#core/kernel/consul/consul-version.ts";
import { toTextOrEmpty } from "./snapshot-facts.ts";

/** How many records of a kind are searched. The rest is assumed to be similar. */
const recordsMax = 20_000;

/** Without this field, a route matches exactly the requests that it was meant to exclude. */
const invertedMatch = "http-route.Rules.Matches.Headers.Invert";

type Row = readonly [since: ConsulVersion, path: string];

/**
 * Fields that change Consul's behavior and that older servers silently drop. A path passes through lists and maps of
 * similar items. For config entries, it starts with their kind.
 */
const fieldsSince: { readonly [kind in RecordKind]?: readonly Row[] } = {
  node: [
    [[1, 13, 0], "PeerName"],
    [[1, 16, 0], "Locality"],
  ],
  service: [
    [[1, 10, 0], "Service.SocketPath"],
    [[1, 10, 0], "Service.Proxy.TransparentProxy.OutboundListenerPort"],
    [[1, 13, 0], "Service.PeerName"],
    [[1, 13, 0], "Service.Proxy.Upstreams.DestinationPeer"],
    [[1, 15, 0], "Service.Proxy.EnvoyExtensions"],
    [[1, 16, 0], "Service.Locality"],
    [[1, 16, 0], "Service.Proxy.MutualTLSMode"],
    [[2, 0, 0], "Service.Proxy.Upstreams.DestinationPort"],
    [[2, 0, 0], "Service.Proxy.LocalServicePorts"],
    [[2, 1, 0], "Service.AI"],
  ],
  check: [
    [[1, 10, 0], "Check.ExposedPort"],
    [[1, 13, 0], "Check.PeerName"],
    [[1, 21, 0], "Check.Definition.SessionName"],
  ],
  "acl-token": [
    [[1, 8, 1], "NodeIdentities"],
    [[1, 17, 0], "TemplatedPolicies"],
    [[1, 22, 7], "Name"],
  ],
  "acl-role": [
    [[1, 8, 1], "NodeIdentities"],
    [[1, 17, 0], "TemplatedPolicies"],
  ],
  "acl-binding-rule": [[[1, 17, 0], "BindVars"]],
  "acl-auth-method": [
    [[1, 8, 0], "MaxTokenTTL"],
    [[1, 8, 0], "TokenLocality"],
    [[1, 22, 7], "TokenNameFormat"],
  ],
  "prepared-query": [
    [[1, 13, 0], "Service.Failover.Targets"],
    [[1, 14, 0], "Service.Peer"],
    [[1, 16, 0], "Service.SamenessGroup"],
  ],
  "config-entry": [
    [[1, 10, 0], "service-defaults.UpstreamConfig"],
    [[1, 13, 0], "service-defaults.Destination"],
    [[1, 13, 0], "service-defaults.MaxInboundConnections"],
    [[1, 15, 0], "service-defaults.EnvoyExtensions"],
    [[1, 16, 0], "service-defaults.MutualTLSMode"],
    [[1, 17, 0], "service-defaults.RateLimits"],
    [[1, 21, 5], "service-defaults.MaxRequestHeadersKB"],
    [[1, 15, 0], "proxy-defaults.EnvoyExtensions"],
    [[1, 15, 0], "proxy-defaults.AccessLogs.Enabled"],
    [[1, 16, 0], "proxy-defaults.MutualTLSMode"],
    [[1, 16, 0], "proxy-defaults.FailoverPolicy"],
    [[1, 12, 0], "mesh.TLS"],
    [[1, 12, 0], "mesh.HTTP"],
    [[1, 14, 0], "mesh.Peering"],
    [[1, 16, 0], "mesh.AllowEnablingPermissiveMutualTLS"],
    [[1, 19, 0], "mesh.ValidateClusters"],
    [[1, 20, 1], "mesh.HTTP.Incoming"],
    [[1, 13, 0], "service-intentions.Sources.Peer"],
    [[1, 16, 0], "service-intentions.Sources.SamenessGroup"],
    [[1, 16, 0], "service-intentions.JWT"],
    [[1, 16, 0], "service-intentions.Sources.Permissions.JWT"],
    [[1, 20, 1], "service-intentions.Sources.Permissions.HTTP.Header.Contains"],
    [[1, 20, 1], "service-intentions.Sources.Permissions.HTTP.Header.IgnoreCase"],
    [[1, 9, 0], "service-resolver.LoadBalancer"],
    [[1, 14, 0], "service-resolver.Failover.Targets"],
    [[1, 14, 0], "service-resolver.Redirect.Peer"],
    [[1, 14, 5], "service-resolver.RequestTimeout"],
    [[1, 16, 0], "service-resolver.PrioritizeByLocality"],
    [[1, 18, 0], "service-router.Routes.Match.HTTP.CaseInsensitive"],
    [[1, 11, 0], "ingress-gateway.Listeners.TLS"],
    [[1, 18, 2], "terminating-gateway.Services.DisableAutoHostRewrite"],
    [[1, 17, 0], "api-gateway.Listeners.Override"],
    [[1, 17, 0], "api-gateway.Listeners.Default"],
    [[1, 21, 5], "api-gateway.Listeners.MaxRequestHeadersKB"],
    [[2, 0, 0], "api-gateway.TLS"],
    [[2, 0, 0], "api-gateway.Defaults"],
    [[1, 17, 0], "http-route.Rules.ResponseFilters"],
    [[1, 17, 0], "http-route.Rules.Filters.JWT"],
    [[1, 17, 0], "http-route.Rules.Filters.RetryFilter"],
    [[1, 17, 0], "http-route.Rules.Filters.TimeoutFilter"],
    [[2, 0, 0], "http-route.Rules.Services.Limits"],
    [[2, 0, 0], "tcp-route.Services.Limits"],
    [[2, 0, 0], "http-route.Rules.Services.TLS"],
    [[2, 0, 0], "tcp-route.Services.TLS"],
    [[2, 0, 2], "api-gateway.ExtAuthz"],
    [[2, 0, 2], "http-route.Rules.Filters.ExtAuthz"],
    [[2, 0, 2], "http-route.Rules.Filters.ExtProc"],
    [[2, 0, 2], "http-route.Rules.Services.Filters.ExtAuthz"],
    [[2, 0, 2], "http-route.Rules.Services.Filters.ExtProc"],
    [[2, 1, 0], invertedMatch],
    [[2, 1, 0], "mesh.TLS.Incoming.ECDHCurves"],
    [[2, 1, 0], "mesh.TLS.Outgoing.ECDHCurves"],
    [[2, 1, 0], "terminating-gateway.CredentialInjection"],
    [[2, 1, 0], "terminating-gateway.Services.Credential"],
  ],
};

/** Since this version, a service can have several ports. Older servers leave such a service without any. */
const severalPorts: ConsulVersion = [1, 22, 0];

type UnsupportedData = {
  /** `kind Path.Of.Field`, sorted. */
  readonly fields: readonly string[];
  /** Services that would have no port: `web-1 on node-3`. */
  readonly portless: readonly string[];
  /** Whether a header match of an HTTP route would turn into its opposite. */
  readonly reversesMatch: boolean;
};

/** Finds data in the snapshot that a server of this version doesn't support. */
export async function findUnsupportedData(
  target: ConsulVersion,
  index: ContentsIndex,
): Promise<UnsupportedData> {
  const fields = new Set<string>();
  const portless: string[] = [];
  const losesPorts = isOlder(target, severalPorts);
  for (const [kind, rows] of toKindEntries(fieldsSince)) {
    const paths = rows.filter(([since]) => isOlder(target, since)).map(([, path]) => path);
    if (paths.length === 0 && !(kind === "service" && losesPorts)) continue;
    let recordCount = 0;
    for await (const { fields: recordFields } of readIndexRecords(index, kind)) {
      for (const path of paths)
        if (!fields.has(`${kind} ${path}`) && isPathSet(toPathRoot(kind, recordFields), path.split(".")))
          fields.add(`${kind} ${path}`);
      if (kind === "service" && losesPorts && isPathSet(recordFields, ["Service", "Ports"]))
        portless.push(formatServiceInstance(recordFields));
      recordCount += 1;
      if (recordCount >= recordsMax) break;
    }
  }
  return { fields: [...fields].sort(), portless, reversesMatch: fields.has(`config-entry ${invertedMatch}`) };
}

/** Counts tokens that lose all permissions if only policies, roles and identities are supported. */
export async function countLegacyRuleTokens(index: ContentsIndex): Promise<number> {
  let tokenCount = 0;
  for await (const { fields } of readIndexRecords(index, "acl-token"))
    if (hasOnlyLegacyRules(fields)) tokenCount += 1;
  return tokenCount;
}

const grants = ["Policies", "Roles", "ServiceIdentities", "NodeIdentities", "TemplatedPolicies"];

function hasOnlyLegacyRules(token: RecordFields): boolean {
  return (
    (isSet(token.Rules) || toTextOrEmpty(token.Type) === "management") &&
    !grants.some((name) => isSet(token[name]))
  );
}

function toKindEntries(table: typeof fieldsSince): [RecordKind, readonly Row[]][] {
  return Object.entries(table) as [RecordKind, readonly Row[]][];
}

/** Puts a config entry under its kind, so that a path can start with it. */
function toPathRoot(kind: RecordKind, fields: RecordFields): DecodedFieldValue {
  return kind === "config-entry" ? { [toTextOrEmpty(fields.Kind)]: fields.Entry ?? null } : fields;
}

function formatServiceInstance({ Service: service, Node: node }: RecordFields): string {
  return `${isRecordFields(service) ? toTextOrEmpty(service.ID) : ""} on ${toTextOrEmpty(node)}`;
}

function isPathSet(value: DecodedFieldValue | undefined, path: readonly string[]): boolean {
  const [name, ...rest] = path;
  if (name === undefined) return isSet(value);
  if (Array.isArray(value)) return value.some((item) => isPathSet(item, path));
  if (!isRecordFields(value)) return false;
  if (name in value) return isPathSet(value[name], rest);
  // A map from users' names to similar items, such as the subsets of a resolver.
  return Object.values(value).some(
    (item) => isRecordFields(item) && name in item && isPathSet(item[name], rest),
  );
}

/** Go writes all fields, so a field with only empty values was never set. */
function isSet(value: DecodedFieldValue | undefined): boolean {
  if (value === undefined || value === null || value === "" || value === false) return false;
  if (value === 0 || value === 0n) return false;
  if (Array.isArray(value)) return value.length > 0;
  return !isRecordFields(value) || Object.values(value).some(isSet);
}
