export { PendingApproval, PendingApprovals, useChangesToApprove } from "./_components/pending-approvals.tsx";
export { SettingsDialog } from "./_components/settings/later.ts";
export { saveSettings } from "./_lib/save-settings.ts";
export { hourlySnapshots, weeklyDrills } from "./_lib/usual-timetables.ts";
export { approvalsQuery, keepsQuery, retentionsQuery } from "./queries.ts";
