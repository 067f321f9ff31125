import { lazy } from "react";

export const RemoveDrillScheduleDialog = lazy(() =>
  import("./remove-schedule-dialog.tsx").then((module) => ({ default: module.RemoveDrillScheduleDialog })),
);
