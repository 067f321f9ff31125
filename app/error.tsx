"use client";
import { BrokenPage } from "./_ui/status/broken-page.tsx";

/** Replaces a failed page outside the console, or a failed layout of the console. */
export default function PageError(props: { error: Error; reset: () => void }) {
  return (
    <main style={{ padding: 20 }}>
      <BrokenPage
        title="This page crashed"
        untouched="This doesn't affect running snapshots and restores."
        {...props}
      />
    </main>
  );
}
