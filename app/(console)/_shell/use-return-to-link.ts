import { usePathname } from "next/navigation";
import { useEffect, useRef } from "react";

/** How long to wait for the list to be rendered again. */
const waitMs = 2_000;

/** After a step back the focus is on the link that had led away, and its row in view. */
export function useReturnToLink(): void {
  const path = usePathname();
  const previousPath = useRef(path);
  const isBack = useRef(false);
  useEffect(() => {
    const note = () => {
      isBack.current = window.location.pathname !== previousPath.current;
    };
    window.addEventListener("popstate", note);
    return () => window.removeEventListener("popstate", note);
  }, []);
  useEffect(() => {
    const left = previousPath.current;
    previousPath.current = path;
    if (!isBack.current || left === path) return;
    isBack.current = false;
    const endMs = performance.now() + waitMs;
    let frame = 0;
    const focusLinkWhenRendered = () => {
      // The user has already moved the focus elsewhere.
      if (document.activeElement !== document.body) return;
      const link = findVisibleLink(left);
      if (link === undefined) {
        if (performance.now() < endMs) frame = requestAnimationFrame(focusLinkWhenRendered);
        return;
      }
      link.scrollIntoView({ block: "center" });
      link.focus({ preventScroll: true });
    };
    frame = requestAnimationFrame(focusLinkWhenRendered);
    return () => cancelAnimationFrame(frame);
  }, [path]);
}

function findVisibleLink(path: string): HTMLAnchorElement | undefined {
  const links = document.querySelectorAll<HTMLAnchorElement>("#page a[href]");
  return [...links].find((link) => link.pathname === path && link.offsetParent !== null);
}
