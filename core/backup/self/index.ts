export { type DestinationRestore, restoreFromDestination } from "./from-destination.ts";
export { databaseName } from "./held.ts";
export { restoreBackup } from "./restore.ts";
export { logRestored, readRestored } from "./restored.ts";
export { backupKeyOf, createBackupStates } from "./state.ts";
export { createDestinationBackups, noBackups } from "./to-destinations.ts";
export { countUnlistedArchives } from "./unlisted-archives.ts";
export { type BackupOptions, writeBackup } from "./write.ts";
