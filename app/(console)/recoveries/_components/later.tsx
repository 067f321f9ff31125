"use client";

import { lazy } from "react";

// Loaded only when the user selects something in a snapshot.
export const PartialRestoreButton = lazy(() =>
  import("./partial-restore-button.tsx").then((module) => ({ default: module.PartialRestoreButton })),
);
export const RestoreButtons = lazy(() =>
  import("./restore-buttons.tsx").then((module) => ({ default: module.RestoreButtons })),
);
