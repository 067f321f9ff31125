"use client";

import { Time } from "../text/time.tsx";
import { errorText } from "./error-panel.tsx";
import { Note } from "./note.tsx";

/** Says that the data is old because loading failed. */
export function StaleBanner({ error, at }: { error: Error; at: number }) {
  return (
    <Note
      tone="warn"
      role="status"
      title={
        <>
          Showing results from <Time at={at} />.
        </>
      }
    >
      {errorText(error)} Retrying every few seconds.
    </Note>
  );
}
