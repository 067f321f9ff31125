import { lazy } from "react";

export const ChannelDialog = lazy(() =>
  import("./channel-dialog.tsx").then((module) => ({ default: module.ChannelDialog })),
);
export const SilenceDialog = lazy(() =>
  import("./silence-dialog.tsx").then((module) => ({ default: module.SilenceDialog })),
);
