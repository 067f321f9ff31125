"use client";

import { lazy } from "react";

export const DifferencesPanel = lazy(() =>
  import("./panel/differences-panel.tsx").then((module) => ({ default: module.DifferencesPanel })),
);
export const DatacenterField = lazy(() =>
  import("./datacenter-field.tsx").then((module) => ({ default: module.DatacenterField })),
);
