"use client";
import { usePathname } from "next/navigation";
import { BrokenPage } from "#app/_ui/status/broken-page.tsx";

/**
 * By page, what an error did not affect. In one file, because the browser loads the error pages of all linked pages.
 */
const untouched: Record<string, string> = {
  audit: "The log itself is not affected. Actions are still recorded.",
  drills: "This doesn't affect a running drill.",
  keys: "Snapshots are not affected.",
  recoveries: "This doesn't affect a running partial restore.",
  restores: "This doesn't affect a running restore.",
};

/** Replaces a page that failed. The navigation stays. */
export default function ConsolePageError(props: { error: Error; reset: () => void }) {
  const section = usePathname().split("/")[1] ?? "";
  return (
    <BrokenPage
      title="This page crashed"
      untouched={untouched[section] ?? "This doesn't affect running snapshots and restores."}
      {...props}
    />
  );
}
