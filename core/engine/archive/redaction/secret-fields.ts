// The table of secret fields, based on the structs of Consul's agent/structs. Names are compared case-insensitively,
// because records use either Go's or protobuf's names. Browser-safe.
import type { RecordKind } from "../records/visitor.ts";

export type SecretFieldRule = {
  /** The last names of the field's path, at any depth: lists don't count. */
  readonly path: string;
  /** Fields below it that are known to be harmless. */
  readonly except?: readonly string[];
};

/** Applies to all kinds: requests contain the token of their client. */
const everywhere: readonly SecretFieldRule[] = [
  { path: "Token" },
  { path: "SecretID" },
  { path: "PrivateKey" },
  { path: "SigningKey" },
];

const checkFields: readonly SecretFieldRule[] = [{ path: "Definition.Header" }, { path: "Definition.Body" }];

/** All settings of a certificate authority count as credentials, except for these. */
const caConfigHarmless: readonly string[] = [
  "Address",
  "CAFile",
  "CAPath",
  "CertFile",
  "KeyFile",
  "TLSServerName",
  "TLSSkipVerify",
  "RootPKIPath",
  "RootPKINamespace",
  "IntermediatePKIPath",
  "IntermediatePKINamespace",
  "Namespace",
  "RootCert",
  "RotationPeriod",
  "RootCertTTL",
  "IntermediateCertTTL",
  "LeafCertTTL",
  "CSRMaxPerSecond",
  "CSRMaxConcurrent",
  "PrivateKeyType",
  "PrivateKeyBits",
  "ExistingARN",
  "DeleteOnExit",
];

const authMethodHarmless: readonly string[] = [
  "Host",
  "CACert",
  "OIDCDiscoveryURL",
  "OIDCDiscoveryCACert",
  "OIDCClientID",
  "OIDCClientUsePKCE",
  "OIDCScopes",
  "OIDCACRValues",
  "AllowedRedirectURIs",
  "VerboseOIDCLogging",
  "JWKSURL",
  "JWKSCACert",
  "JWTValidationPubKeys",
  "JWTSupportedAlgs",
  "BoundAudiences",
  "BoundIssuer",
  "ClaimMappings",
  "ListClaimMappings",
  "ExpirationLeeway",
  "NotBeforeLeeway",
  "ClockSkewLeeway",
  "BoundIAMPrincipalARNs",
  "EnableIAMEntityDetails",
  "IAMEntityTags",
  "IAMEndpoint",
  "STSEndpoint",
  "STSRegion",
  "AllowedSTSHeaderValues",
  "MaxRetries",
];

const byKind: Partial<Record<RecordKind, readonly SecretFieldRule[]>> = {
  service: checkFields,
  node: checkFields,
  check: checkFields,
  // In the first ACL system, the ID of a token was the secret itself.
  "acl-legacy": [{ path: "ID" }],
  "acl-auth-method": [{ path: "Config", except: authMethodHarmless }],
  "ca-config": [{ path: "Config", except: caConfigHarmless }, { path: "State" }],
};

/** Kinds with unknown or very sensitive fields. Everything is redacted except for these top-level fields. */
export const fullyRedactedKinds: Partial<Record<RecordKind, readonly string[]>> = {
  unknown: [],
  "peering-secret": ["PeerID"],
  "chunking-state": [],
  resource: ["id", "owner", "version", "generation", "metadata", "status"],
};

/** The only known entries of SystemMetadata with harmless values. `server-management-token` is a valid token. */
export const harmlessSystemMetadata: readonly string[] = [
  "feature-gates-state",
  "feature-gates-version",
  "intention-format",
  "reporting-process-id",
  "virtual-ips",
  "virtual-ips-term-gateway",
];

/** Names that match a rule of `findCredentialRule`, although Consul uses them for harmless values. */
export const harmlessNames: readonly string[] = ["TokenLocality", "TokenNameFormat"];

/** Kinds with an encoding that Snapkeep can't read. None of their bytes are shown. */
export const opaqueKinds: readonly RecordKind[] = ["namespace", "partition", "resource", "unknown"];

export function listSecretFields(kind: RecordKind): readonly SecretFieldRule[] {
  return [...everywhere, ...(byKind[kind] ?? [])];
}
