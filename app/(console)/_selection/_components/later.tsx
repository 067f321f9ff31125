"use client";

import { lazy } from "react";

// Loaded only when the user selects something in a snapshot.
export const ItemRestoreButtons = lazy(() =>
  import("./item-restore-buttons.tsx").then((module) => ({ default: module.ItemRestoreButtons })),
);
