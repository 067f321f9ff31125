"use client";
import { PlainButton } from "../controls/plain-button.tsx";
import { ReloadButton } from "../controls/reload-button.tsx";

type Props = {
  title: string;
  /** What the error did not affect. */
  untouched: string;
  error: Error & { digest?: string };
  reset: () => void;
};

/** Replaces a page that failed. The digest identifies the error in the log. */
export function BrokenPage({ title, untouched, error, reset }: Props) {
  if (["UnrecognizedActionError", "ChunkLoadError"].includes(error.name)) return <OutdatedPage />;
  return (
    <div className="stack" style={{ gap: 12, maxWidth: 720 }} role="alert">
      <h1 style={{ fontSize: 16, lineHeight: "24px" }}>{title}</h1>
      <p className="t2">
        {untouched} If you have just started an action, check its result before you repeat it.
      </p>
      <code>{error.digest === undefined ? error.message : `Internal error (${error.digest})`}</code>
      <div className="row gap16">
        <PlainButton size="sm" onClick={reset}>
          Try again
        </PlainButton>
        <a href="/" className="link fs12">
          Overview
        </a>
      </div>
    </div>
  );
}

/** A new version doesn't have the code that an older one loads for its next page. */
function OutdatedPage() {
  return (
    <div className="stack" style={{ gap: 12, alignItems: "start" }} role="alert">
      <h1 style={{ fontSize: 16, lineHeight: "24px" }}>This page needs a reload</h1>
      <p className="t2">Snapkeep was upgraded, or the connection was interrupted.</p>
      <ReloadButton />
    </div>
  );
}
