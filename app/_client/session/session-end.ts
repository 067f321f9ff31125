"use client";
import { createStore } from "../store.ts";

/** True if the session has ended but the page stays open because of unsaved text or an upload. */
export const sessionEnded = createStore(false);

const reasonsToStay = [hasUnsavedText];

/** Keeps the page open after the end of the session for as long as leaving it would lose something. */
export function deferSignInRedirectWhile(reason: () => boolean): void {
  reasonsToStay.push(reason);
}

let typedInto: EventTarget | null = null;

export function trackLastTypedField(): () => void {
  const rememberTypedField = (event: Event) => {
    typedInto = event.target;
  };
  document.addEventListener("input", rememberTypedField);
  return () => document.removeEventListener("input", rememberTypedField);
}

function hasUnsavedText(): boolean {
  const field = typedInto;
  if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return false;
  return field.isConnected && field.value !== "";
}

/**
 * Opens the sign-in page, which leads back here. If that would lose something, the page stays open and shows what to do.
 */
export function handleSessionEnd(): void {
  if (window.location.pathname === "/sign-in") return;
  if (reasonsToStay.some((applies) => applies())) {
    sessionEnded.set(true);
    return;
  }
  const here = window.location.pathname + window.location.search;
  window.location.assign(`/sign-in?next=${encodeURIComponent(here)}`);
}
