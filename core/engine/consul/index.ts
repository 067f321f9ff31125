export { describeNetworkFault, isNeverConnected } from "#core/kernel/network-faults.ts";
export { parseConsulAddress } from "./address.ts";
export { mayDifferByAddress, parseDatacenterParameter, pickMoreUsefulError } from "./address-order.ts";
export { estimateMaxApplyMs, deniedAfterRestoreMs, replicatedAfterRestoreMs } from "./after-restore.ts";
export { fetchRespondingAgents } from "./agents.ts";
export {
  type AuthMethod,
  authMethod,
  authMethodName,
  listAuthMethods,
  readAuthMethod,
  sendAuthMethod,
  writeAuthMethod,
} from "./auth-methods.ts";
export {
  type AuthRoute,
  createAuthRoute,
  createUnknownAgentWarning,
  describeWriteNotArrived,
} from "./auth-route.ts";
export { type ConsulClient, createConsulClient } from "./client.ts";
export type { ConsulSnapshotResponse } from "./client-types.ts";
export { assertEnteredAddressAllowed, type ConsulConnection } from "./connection.ts";
export { tokenHelp } from "./consul-refusals.ts";
export { hasConsulErrorText, parseUnknownFields, stripForwardingPrefix } from "./consul-texts.ts";
export { assertCompletePem, readCaFromFile, readCaFromFolder, readPem } from "./credential-files.ts";
export { toConsulResponseError, toConsulConnectionError, isBareStatus, tooLargeHelp } from "./errors.ts";
export {
  parseConsulResponse,
  readAgentSelf,
  readHasPermission,
  readAutopilot,
  readAgentClock,
  readClusterId,
  readDatacenters,
  readLeader,
  readTokenSelf,
} from "./facts.ts";
export type { HeaderPair } from "./headers.ts";
export { splitJsonItems } from "./json-items.ts";
export { readJsonStrings } from "./json-texts.ts";
export {
  type CheckCounts,
  readHealthCheckCounts,
  readAgentNodes,
  readChecksIndex,
  readConsulList,
} from "./lists.ts";
export { type GossipMember, readGossipMembers } from "./members.ts";
export { isRefusedBeforeWork } from "./no-work.ts";
export { isReadOnlyRequest } from "./only-reads.ts";
export {
  describeFirstTokenHelp,
  type ConsulPrimary,
  type ReportedPrimary,
  readPrimary,
  readReportedPrimary,
  readWriteTarget,
  type WriteTarget,
} from "./primary.ts";
export { isRateLimited, RateLimitError, waitOutRateLimit } from "./rate-limit.ts";
export { type ListedResource, readFullyReadableResources } from "./readable.ts";
export { redactConsulResponse } from "./redact-answer.ts";
export { followConnectionFromEnv, type RenewedConnection, omitValuesFromFiles } from "./renewal.ts";
export { assertMayTakeSnapshots, type AclPermission, readAclPermissions } from "./rights.ts";
export { assertArchiveUnchanged, type SendArchiveOutcome, sendArchive } from "./send-archive.ts";
export { readServerBuild } from "./server-build.ts";
export { readServerStatus, type ServerStatus, statusTimeoutMs } from "./server-status.ts";
export { createTransfer, explainSnapshotNotStarted } from "./snapshot-transfer.ts";
export { type ListRequest, openStaleList } from "./stale-list.ts";
export { parseGoDuration } from "./transfer-limits.ts";
export { createVaultWarning, isVaultActive } from "./vault.ts";
export { findWriteRestriction } from "./write-restriction.ts";
