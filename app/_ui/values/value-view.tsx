"use client";
import { lazy } from "react";
import { LazyControl } from "../layout/lazy.tsx";
import { SkeletonList } from "../status/skeleton-rows.tsx";
import type { ValueViewProps } from "./value-view-body.tsx";

const Body = lazy(() =>
  import("./value-view-body.tsx").then((loaded) => ({ default: loaded.ValueViewBody })),
);

/**
 * Shows a key's value, or the difference between two values, on every page. Its code is loaded on demand.
 * It holds a revealed secret, so it needs another React `key` for other values.
 */
export function ValueView(props: ValueViewProps) {
  return (
    <LazyControl fallback={<SkeletonList rows={3} height={28} />}>
      <Body {...props} />
    </LazyControl>
  );
}
