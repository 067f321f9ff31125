import { lazy } from "react";

export const ChannelDialog = lazy(() =>
  import("./channel-dialog.tsx").then((module) => ({ default: module.ChannelDialog })),
);
