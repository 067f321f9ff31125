"use client";

import { lazy } from "react";

// The page of a datacenter loads it only when the user compares.
export const DifferencesFromNow = lazy(() =>
  import("./from-now.tsx").then((module) => ({ default: module.DifferencesFromNow })),
);
