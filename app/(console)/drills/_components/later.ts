import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";

export const RemoveDrillScheduleDialog = lazyDialog(
  () => import("./remove-schedule-dialog.tsx"),
  "RemoveDrillScheduleDialog",
);
