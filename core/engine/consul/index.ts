export { describeNetworkFault, isNeverConnected } from "#core/kernel/network/network-faults.ts";
export {
  type AuthMethod,
  authMethod,
  authMethodName,
  createAuthMethodOrThrow,
  listAuthMethods,
  readAuthMethod,
  tryCreateAuthMethod,
} from "./acl/auth-methods.ts";
export {
  type AuthRoute,
  createAuthMethodWriteRoute,
  createUnknownAgentWarning,
  describeWriteNotArrived,
} from "./acl/auth-route.ts";
export { type AclPermission, assertMayTakeSnapshots, readAclPermissions } from "./acl/permissions.ts";
export {
  type ConsulPrimary,
  describeFirstTokenHelp,
  type ReportedPrimary,
  readPrimaryIfSecondary,
  readWriteTarget,
  tryReadPrimaryIfSecondary,
  type WriteTarget,
} from "./acl/primary.ts";
export {
  canReadWholeFolder,
  type ListedResource,
  readFullyReadableResources,
} from "./acl/readable-resources.ts";
export { readLiveTokenIds } from "./acl/token-list.ts";
export { type ConsulClient, createConsulClient } from "./client.ts";
export type { ConsulSnapshotResponse } from "./client-types.ts";
export { fetchRespondingAgents } from "./cluster/agents.ts";
export {
  parseConsulResponse,
  readAgentClock,
  readAgentSelf,
  readAutopilot,
  readClusterId,
  readDatacenters,
  readHasPermission,
  readLeader,
  readTokenSelf,
} from "./cluster/facts.ts";
export {
  type CheckCounts,
  readAgentNodes,
  readChecksIndex,
  readConsulList,
  readHealthCheckCounts,
} from "./cluster/lists.ts";
export { type GossipMember, readGossipMembers } from "./cluster/members.ts";
export { readServerBuild } from "./cluster/server-build.ts";
export {
  formatMemberRaftAddress,
  readServerStatus,
  type ServerStatus,
  statusTimeoutMs,
} from "./cluster/server-status.ts";
export { type ListRequest, openStaleList } from "./cluster/stale-list.ts";
export { parseConsulAddress } from "./connection/address.ts";
export { assertEnteredAddressAllowed, type ConsulConnection } from "./connection/connection.ts";
export {
  assertCompletePem,
  readCaFromFile,
  readCaFromFolder,
  readPem,
} from "./connection/credential-files.ts";
export {
  followConnectionFromEnv,
  omitValuesFromFiles,
  type RenewedConnection,
} from "./connection/renewal.ts";
export { tokenHelp } from "./errors/consul-refusals.ts";
export { hasConsulErrorText, parseUnknownFields, stripForwardingPrefix } from "./errors/consul-texts.ts";
export {
  archiveTooLargeHelp,
  isBareStatus,
  toConsulConnectionError,
  toConsulResponseError,
  unexpectedResponseText,
} from "./errors/errors.ts";
export type { HeaderPair } from "./responses/headers.ts";
export { splitJsonItems } from "./responses/json-items.ts";
export { readJsonStrings } from "./responses/json-strings.ts";
export { redactConsulResponse } from "./responses/redact-response.ts";
export { parseJsonBody } from "./responses/response-bodies.ts";
export {
  mayDifferByAddress,
  parseDatacenterParameter,
  pickMoreUsefulError,
} from "./retries/address-order.ts";
export { isRateLimited, RateLimitError, waitOutRateLimit } from "./retries/rate-limit.ts";
export { isReadOnlyRequest } from "./retries/read-only-requests.ts";
export { isRefusedBeforeWork } from "./retries/work-not-started.ts";
export {
  deniedAfterRestoreMs,
  estimateMaxApplyMs,
  replicatedAfterRestoreMs,
} from "./snapshots/after-restore.ts";
export { assertArchiveUnchanged, type SendArchiveOutcome, sendArchive } from "./snapshots/send-archive.ts";
export { createSnapshotTransfer, explainSnapshotNotStarted } from "./snapshots/snapshot-transfer.ts";
export { parseGoDuration } from "./snapshots/transfer-limits.ts";
export { createVaultWarning, isVaultActive } from "./snapshots/vault.ts";
export { findWriteRestriction } from "./snapshots/write-restriction.ts";
