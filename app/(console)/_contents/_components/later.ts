"use client";

import { lazy } from "react";

// A snapshot's page imports this folder's index, and needs none of these at first.
export const RecordTables = lazy(() =>
  import("./record-tables.tsx").then((module) => ({ default: module.RecordTables })),
);
export const ContentsPanel = lazy(() =>
  import("./contents-panel.tsx").then((module) => ({ default: module.ContentsPanel })),
);
export const StoredValue = lazy(() =>
  import("./stored-value.tsx").then((module) => ({ default: module.StoredValue })),
);
