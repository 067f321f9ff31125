// What each Consul version can load, as far as it matters for a restore. Taken from its restore code, version by
// version, up to `readUntil`. Numbers are [major, minor, patch].
import { type ConsulVersion, isOlder } from "#core/kernel/consul/consul-version.ts";

const readUntil: ConsulVersion = [2, 1, 1];
/** Whether this file covers all types of a version. */
export const isVersionCovered = (version: ConsulVersion): boolean => !isOlder(readUntil, version);

type Span = { readonly since: ConsulVersion; readonly until?: ConsulVersion };
const always: Span = { since: [0, 0, 0] };

/** The versions that load each type. All others crash at such a record. */
const types: ReadonlyMap<number, Span> = new Map([
  ...[0, 2, 3, 5, 6, 7, 9, 12, 13, 14, 15, 16, 17, 19].map((type) => [type, always] as const),
  // Tokens of before 1.4, and whether ACLs were bootstrapped then.
  [4, { since: [0, 0, 0], until: [1, 15, 0] }],
  [11, { since: [0, 0, 0], until: [1, 15, 0] }],
  [22, { since: [1, 5, 0] }],
  [23, { since: [1, 5, 0] }],
  [25, { since: [1, 5, 0] }],
  [27, { since: [1, 5, 0] }],
  [29, { since: [1, 5, 0] }],
  [30, { since: [1, 8, 0] }],
  [31, { since: [1, 9, 0] }],
  [32, { since: [1, 11, 0] }],
  [33, { since: [1, 11, 0] }],
  [35, { since: [1, 13, 0] }],
  [38, { since: [1, 13, 0] }],
  [40, { since: [1, 13, 0] }],
  [42, { since: [1, 16, 0] }],
  // Builds of 2.1 from before this type also crash, but have the same version number.
  [45, { since: [2, 1, 0] }],
]);
const firstEnterpriseType = 64;

/** A server crashes at a config entry of an unknown kind, as at an unknown type. */
const configKinds: ReadonlyMap<string, Span> = new Map([
  ["service-defaults", { since: [1, 5, 0] }],
  ["proxy-defaults", { since: [1, 5, 0] }],
  ["service-router", { since: [1, 6, 0] }],
  ["service-splitter", { since: [1, 6, 0] }],
  ["service-resolver", { since: [1, 6, 0] }],
  ["ingress-gateway", { since: [1, 8, 0] }],
  ["terminating-gateway", { since: [1, 8, 0] }],
  ["service-intentions", { since: [1, 9, 0] }],
  ["mesh", { since: [1, 10, 0] }],
  ["exported-services", { since: [1, 11, 0] }],
  ["api-gateway", { since: [1, 15, 0] }],
  ["bound-api-gateway", { since: [1, 15, 0] }],
  ["inline-certificate", { since: [1, 15, 0] }],
  ["http-route", { since: [1, 15, 0] }],
  ["tcp-route", { since: [1, 15, 0] }],
  ["sameness-group", { since: [1, 16, 0] }],
  ["jwt-provider", { since: [1, 16, 0] }],
  ["file-system-certificate", { since: [1, 19, 0] }],
]);
/** Kinds that the community edition knows by name but always refuses. */
const enterpriseKinds: ReadonlyMap<string, Span> = new Map([
  ["control-plane-request-limit", { since: [1, 15, 0] }],
  ["rate-limit", { since: [2, 0, 0] }],
  ["inference-gateway", { since: [2, 1, 0] }],
]);

/** Whether a server of this version loads it. null: unknown. */
export type CanLoad = boolean | null;

export function canLoadRecordType(version: ConsulVersion, type: number): CanLoad {
  return canLoadInVersion(version, types.get(type));
}

export function canLoadConfigKind(version: ConsulVersion, kind: string): CanLoad {
  return canLoadInVersion(version, configKinds.get(kind) ?? enterpriseKinds.get(kind));
}

/** The first version that knows all of these records. Those that this file lacks don't count. */
export function findFirstVersionWithRecords(
  recordTypes: readonly number[],
  kinds: readonly string[],
): ConsulVersion {
  return [
    ...recordTypes.map((type) => types.get(type)),
    ...kinds.map((kind) => configKinds.get(kind)),
  ].reduce(
    (first, span) => (span !== undefined && isOlder(first, span.since) ? span.since : first),
    always.since,
  );
}

function canLoadInVersion(version: ConsulVersion, span: Span | undefined): CanLoad {
  if (span === undefined) return null;
  return !isOlder(version, span.since) && (span.until === undefined || isOlder(version, span.until));
}

export const isEnterpriseType = (type: number): boolean => type >= firstEnterpriseType;
export const isEnterpriseKind = (kind: string): boolean => enterpriseKinds.has(kind);

/**
 * With this variable, a community server skips Enterprise records instead of crashing. It also exists in older
 * versions, but before 1.18.2 it didn't work for snapshots.
 */
export const downgradeMode = "CONSUL_ENTERPRISE_DOWNGRADE_TO_CE=true";
export const hasDowngradeMode = (version: ConsulVersion): boolean => !isOlder(version, [1, 18, 2]);

/** Since when a token has only policies, roles and identities. Those of before 1.4 had rules of their own, or a type. */
export const firstVersionWithoutTokenRules: ConsulVersion = [1, 15, 0];

/**
 * The first version with auth methods, and the first ones that write all of them into a snapshot instead of only one.
 */
const authMethods: ConsulVersion = [1, 5, 0];
const authMethodsWhole: readonly ConsulVersion[] = [
  [1, 7, 14],
  [1, 8, 10],
  [1, 9, 5],
];

export const oneAuthMethodText =
  "Consul versions before 1.7.14, 1.8.10 and 1.9.5 save only the first auth method in a snapshot";

/** Whether snapshots of this version contain at most one auth method. An unknown version may be one of them. */
export function mayKeepOnlyOneAuthMethod(version: ConsulVersion | null): boolean {
  if (version === null) return true;
  const [major, minor] = version;
  const whole = authMethodsWhole.find((since) => since[0] === major && since[1] === minor);
  // 1.5 and 1.6 were never fixed.
  return !isOlder(version, authMethods) && isOlder(version, whole ?? [1, 7, 0]);
}
