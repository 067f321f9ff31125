"use client";

import { lazy } from "react";

export const DatacenterField = lazy(() =>
  import("./datacenter-field.tsx").then((module) => ({ default: module.DatacenterField })),
);
