export { describeNetworkFault, isNeverConnected } from "#core/kernel/network-faults.ts";
export { parseConsulAddress } from "./address.ts";
export { mayDifferByAddress, parseDatacenterParameter, pickMoreUsefulError } from "./address-order.ts";
export { applyMayTakeMs, deniedAfterRestoreMs, replicatedAfterRestoreMs } from "./after-restore.ts";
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
export type { SnapshotAnswer } from "./client-types.ts";
export { assertTarget, type ConsulConnection } from "./connection.ts";
export { tokenHelp } from "./consul-refusals.ts";
export { hasConsulErrorText, parseUnknownFields, withoutForwarding } from "./consul-texts.ts";
export { assertWhole, readCaFromFile, readCaFromFolder, readPem } from "./credential-files.ts";
export { fromAnswer, fromFault, isBareStatus, tooLargeHelp } from "./errors.ts";
export {
  parseAs,
  readAgentSelf,
  readAuthorized,
  readAutopilot,
  readClock,
  readClusterId,
  readDatacenters,
  readLeader,
  readTokenSelf,
} from "./facts.ts";
export type { HeaderPair } from "./headers.ts";
export { splitJsonItems } from "./json-items.ts";
export { readJsonTexts } from "./json-texts.ts";
export { type CheckCounts, countChecks, readAgentNodes, readChecksIndex, readList } from "./lists.ts";
export { type GossipMember, readGossipMembers } from "./members.ts";
export { isBeforeWork } from "./no-work.ts";
export { isReadOnlyRequest } from "./only-reads.ts";
export {
  describeFirstTokenHelp,
  type Primary,
  type ReportedPrimary,
  readPrimary,
  readReportedPrimary,
  readWriteTarget,
  type WriteTarget,
} from "./primary.ts";
export { isRateLimited, RateLimitError, waitOutRateLimit } from "./rate-limit.ts";
export { type ListedResource, readFullyReadable } from "./readable.ts";
export { redactAnswer } from "./redact-answer.ts";
export { followConnectionFromEnv, type RenewedConnection, withoutFiles } from "./renewal.ts";
export { assertMayTakeSnapshots, type Right, readRights } from "./rights.ts";
export { assertUnchanged, type Outcome, sendArchive } from "./send-archive.ts";
export { readServerBuild } from "./server-build.ts";
export { readServerStatus, type ServerStatus, statusTimeoutMs } from "./server-status.ts";
export { createTransfer, explainSilence } from "./snapshot-transfer.ts";
export { type ListRequest, openStaleList } from "./stale-list.ts";
export { parseGoDuration } from "./transfer-limits.ts";
export { createVaultWarning, isVaultActive } from "./vault.ts";
export { findWriteRestriction } from "./write-restriction.ts";
