"use client";
import { Button } from "@mantine/core";
import { ReloadButton } from "./reload-button.tsx";

/** For code that couldn't be loaded. Trying again is suggested, because a reload loses the page while Snapkeep is stopped. */
export function RetryOrReload({ isRetrying, retry }: { isRetrying: boolean; retry: () => void }) {
  return (
    <>
      <ReloadButton />
      {/* A disabled button would lose the focus. */}
      <Button variant="primary" onClick={retry} data-autofocus>
        {isRetrying ? "Trying again…" : "Try again"}
      </Button>
    </>
  );
}
