import { lazy } from "react";

export const AddDestination = lazy(() =>
  import("./add-destination.tsx").then((module) => ({ default: module.AddDestination })),
);
