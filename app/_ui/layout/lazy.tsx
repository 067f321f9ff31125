"use client";
import { type ReactNode, Suspense, useEffectEvent, useLayoutEffect, useRef, useState } from "react";
import { useHydrated } from "#app/_client/browser/use-hydrated.ts";

/**
 * For controls that are loaded on demand. The server renders `fallback` instead, because a visible button without its
 * code would ignore clicks. For text, use `LazyContent`.
 */
export function LazyControl({ fallback = null, children }: { fallback?: ReactNode; children: ReactNode }) {
  return useHydrated() ? <Suspense fallback={fallback}>{children}</Suspense> : fallback;
}

type ContentProps = {
  /** Shown while loading if the user came from another page. */
  fallback?: ReactNode;
  children: ReactNode;
};

const keepServerHtml = { __html: "" };
/** An element without a box, whose children take part in the layout around it. */
const frameProps = { "data-frame": true, style: { display: "contents" } };

/**
 * For text that is loaded on demand. The server renders all of it, without a `<Suspense>`, which could hide it until a
 * script runs. The browser keeps that HTML until the code is loaded. Until then, fields and buttons are disabled, and
 * other clicks, such as on a row, are repeated afterwards. Folds that the user has opened stay open.
 */
export function LazyContent({ fallback = null, children }: ContentProps) {
  const isHydrated = useHydrated();
  const [isSent] = useState(!isHydrated);
  const [isLoaded, setLoaded] = useState(false);
  const clicked = useRef<number[]>([]);
  const sent = useRef<HTMLFieldSetElement>(null);
  if (typeof window === "undefined") {
    return (
      <fieldset disabled {...frameProps}>
        {children}
      </fieldset>
    );
  }
  return (
    <>
      {isSent && !isLoaded && (
        <fieldset
          ref={sent}
          disabled
          {...frameProps}
          onClickCapture={({ currentTarget, target }) => {
            clicked.current = findChildIndexPath(currentTarget, target);
          }}
          suppressHydrationWarning
          // biome-ignore lint/security/noDangerouslySetInnerHtml: nothing is set, so that React keeps what is there.
          dangerouslySetInnerHTML={keepServerHtml}
        />
      )}
      {isHydrated && (
        <Suspense fallback={isSent ? null : fallback}>
          <LoadedContent
            onArrival={(frame) => {
              setLoaded(true);
              if (clicked.current.length > 0) findByChildIndexPath(frame, clicked.current)?.click();
              if (sent.current !== null) copyOpenDetailsState(sent.current, frame);
            }}
          >
            {children}
          </LoadedContent>
        </Suspense>
      )}
    </>
  );
}

type LoadedContentProps = { onArrival: (frame: HTMLElement) => void; children: ReactNode };

/** Reports the new content before it becomes visible beside the server's HTML. */
function LoadedContent({ onArrival, children }: LoadedContentProps) {
  const frame = useRef<HTMLDivElement>(null);
  const tell = useEffectEvent(() => frame.current !== null && onArrival(frame.current));
  useLayoutEffect(() => void tell(), []);
  return (
    <div ref={frame} {...frameProps}>
      {children}
    </div>
  );
}

/** A fold works before any script runs, so there may be no click to repeat. */
function copyOpenDetailsState(sent: HTMLElement, frame: HTMLElement): void {
  for (const fold of sent.querySelectorAll("details[open]")) {
    const matchingFold = findByChildIndexPath(frame, findChildIndexPath(sent, fold));
    if (matchingFold instanceof HTMLDetailsElement) matchingFold.open = true;
  }
}

/** The position of an element below `frame`, as one child index per level. */
function findChildIndexPath(frame: Element, target: EventTarget): number[] {
  const indexPath: number[] = [];
  let element = target instanceof Element ? target : null;
  for (; element !== null && element !== frame; element = element.parentElement) {
    indexPath.unshift([...(element.parentElement?.children ?? [])].indexOf(element));
  }
  return indexPath;
}

const findByChildIndexPath = (frame: HTMLElement, indexPath: readonly number[]): HTMLElement | null =>
  indexPath.reduce<Element | null>(
    (element, at) => element?.children[at] ?? null,
    frame,
  ) as HTMLElement | null;
