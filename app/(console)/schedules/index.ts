export { BackupPlanFields } from "./_components/backup-plan-fields.tsx";
export { PendingApproval, PendingApprovals, useChangesToApprove } from "./_components/pending-approvals.tsx";
export { SettingsDialog } from "./_components/settings/later.ts";
export { useBackupPlan } from "./_lib/use-backup-plan.ts";
export { approvalsQuery, retentionsQuery } from "./queries.ts";
