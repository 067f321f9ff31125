export {
  type BackupOptions,
  type DestinationRestore,
  restoreBackup,
  restoreFromDestination,
  writeBackup,
} from "#core/backup/self/index.ts";
export type { Lease, Seen } from "#core/engine/db/index.ts";
export { databaseUrl } from "#core/engine/db/index.ts";
export { renderInactiveMetrics } from "#core/monitoring/metrics/index.ts";
export { networkOf } from "#core/platform/access/index.ts";
export { becomeActive, tunnelMarks } from "./active-instance.ts";
export type { RuntimeOptions } from "./base.ts";
export { buildRuntime, type Runtime } from "./build.ts";
export { bearerIn } from "./caller-of.ts";
export { checkUp } from "./check-up.ts";
export { removeFormerPrograms } from "./data-folder.ts";
export { createInstanceSignature } from "./instance-signature.ts";
export { type Rotation, rotateKey } from "./keyring/rotate.ts";
export { type LocalRuntime, openLocal } from "./local.ts";
export { moveRecords } from "./move-records.ts";
export type { Operations } from "./operations.ts";
export { ownAddress } from "./records.ts";
export { readAgentFile } from "./settings-file/agent.ts";
export { readSettings } from "./settings-file/form.ts";
