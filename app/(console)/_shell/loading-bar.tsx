"use client";
import { useEffect, useOptimistic } from "react";
import { navigationEvent } from "#app/_client/url/navigation-event.ts";
import css from "./loading-bar.module.css";

/** Shows that a click has registered while the next page loads. */
export function LoadingBar() {
  // React resets this when the navigation's transition ends, however it ends.
  const [isLoading, setLoading] = useOptimistic(false);
  useEffect(() => {
    const showLoadingBar = () => setLoading(true);
    window.addEventListener(navigationEvent, showLoadingBar);
    return () => window.removeEventListener(navigationEvent, showLoadingBar);
  }, [setLoading]);
  return isLoading && <div className={css.bar} role="progressbar" aria-label="Loading page" />;
}
