export { describeNetworkFault, isNeverConnected } from "#core/kernel/network-faults.ts";
export { parseConsulAddress } from "./address.ts";
export { datacenterIn, mayDifferByAddress, moreTelling } from "./address-order.ts";
export { applyMayTakeMs, deniedAfterRestoreMs, replicatedAfterRestoreMs } from "./after-restore.ts";
export { agentsFor } from "./agents.ts";
export {
  type AuthMethod,
  authMethod,
  authMethodName,
  listAuthMethods,
  readAuthMethod,
  sendAuthMethod,
  writeAuthMethod,
} from "./auth-methods.ts";
export { type AuthRoute, createAuthRoute, notArrivedText, unknownAgentWarning } from "./auth-route.ts";
export { type ConsulClient, createConsulClient } from "./client.ts";
export type { SnapshotAnswer } from "./client-types.ts";
export { assertTarget, type ConsulConnection } from "./connection.ts";
export { tokenHelp } from "./consul-refusals.ts";
export { consulSays, unknownFieldsIn, withoutForwarding } from "./consul-texts.ts";
export { assertWhole, caOfFile, caOfFolder, readPem } from "./credential-files.ts";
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
export { jsonItems } from "./json-items.ts";
export { readJsonTexts } from "./json-texts.ts";
export { type CheckCounts, countChecks, readAgentNodes, readChecksIndex, readList } from "./lists.ts";
export { type GossipMember, readGossipMembers } from "./members.ts";
export { isBeforeWork } from "./no-work.ts";
export { onlyReads } from "./only-reads.ts";
export {
  firstTokenHelp,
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
export { type RenewedConnection, renewedConnectionFromEnv, withoutFiles } from "./renewal.ts";
export { assertMayTakeSnapshots, type Right, readRights } from "./rights.ts";
export { assertUnchanged, type Outcome, sendArchive } from "./send-archive.ts";
export { readServerBuild } from "./server-build.ts";
export { readServerStatus, type ServerStatus, statusTimeoutMs } from "./server-status.ts";
export { createTransfer, explainSilence } from "./snapshot-transfer.ts";
export { type ListRequest, openStaleList } from "./stale-list.ts";
export { parseGoDuration } from "./transfer-limits.ts";
export { isVaultActive, vaultWarning } from "./vault.ts";
export { findWriteRestriction } from "./write-restriction.ts";
