export {
  type BackupOptions,
  countUnlistedArchives,
  type DestinationRestore,
  restoreBackup,
  restoreFromDestination,
  writeBackup,
} from "#core/backup/self/index.ts";
export { type ActiveInstanceStatus, type Lease, readDatabaseUrl } from "#core/engine/db/index.ts";
export { isAnyFolderBlocked } from "#core/engine/storage/index.ts";
export { renderInactiveMetrics } from "#core/monitoring/metrics/index.ts";
export { toClientNetwork } from "#core/platform/access/index.ts";
export type { RuntimeOptions } from "./base.ts";
export { buildRuntime, type Runtime } from "./build.ts";
export { parseBearerToken } from "./callers/identify-caller.ts";
export { type LocalRuntime, openLocalRuntime } from "./commands/local.ts";
export { removeOldProgramCopies } from "./database/data-folder.ts";
export { moveDatabaseToPostgresql } from "./database/move-to-postgresql.ts";
export { resolveSqlitePath } from "./database/open-server-database.ts";
export { checkInstallation } from "./doctor/check-installation.ts";
export { filterVisibleTopics } from "./events.ts";
export { tunnelAddressSuffix, waitForActiveLease } from "./instances/active-instance.ts";
export { createStandbySignerLoader } from "./instances/instance-signature.ts";
export { type Rotation, rotateKeyAndEndSessions } from "./keyring/rotate.ts";
export type { Operations } from "./operations.ts";
export { formatOwnAddress } from "./services/platform.ts";
export { readAgentFile } from "./settings-file/agent.ts";
export { readSettingsFile } from "./settings-file/read-settings-file.ts";
