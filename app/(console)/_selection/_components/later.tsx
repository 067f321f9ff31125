"use client";

import { lazy } from "react";

// Loaded only when the user selects something in a snapshot.
export const RestoreButtons = lazy(() =>
  import("./restore-buttons.tsx").then((module) => ({ default: module.RestoreButtons })),
);
