import { navigationEvent } from "#app/_client/url/navigation-event.ts";

/** Next.js calls this inside the transition of each navigation: a link, `router.push`, or Back. */
export function onRouterTransitionStart(): void {
  window.dispatchEvent(new Event(navigationEvent));
}
