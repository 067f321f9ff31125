/** The event on `window` when another page starts to load, from `instrumentation-client.ts`. */
export const navigationEvent = "snapkeep:navigation";
