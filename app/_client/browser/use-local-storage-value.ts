"use client";
import { useCallback, useMemo, useSyncExternalStore } from "react";

const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  window.addEventListener("storage", listener);
  return () => {
    listeners.delete(listener);
    window.removeEventListener("storage", listener);
  };
}

/** Some browsers refuse their storage altogether. */
function readLocalStorageText(name: string): string {
  try {
    return window.localStorage.getItem(name) ?? "";
  } catch {
    return "";
  }
}

/**
 * A value stored in this browser and shared by its tabs.
 * @param read converts the stored value, which can be missing or from an older release.
 */
export function useLocalStorageValue<Value>(
  name: string,
  read: (stored: unknown) => Value,
): [Value, (value: Value) => void] {
  const text = useSyncExternalStore(
    subscribe,
    () => readLocalStorageText(name),
    () => "",
  );
  const keep = useCallback(
    (value: Value) => {
      try {
        window.localStorage.setItem(name, JSON.stringify(value));
      } catch {
        // The storage is full or forbidden. The page still works, but the value isn't saved.
      }
      for (const listener of listeners) listener();
    },
    [name],
  );
  return [useMemo(() => read(parseJsonOrNull(text)), [read, text]), keep];
}

/** Parses stored text. null if there is none or it isn't JSON; the caller checks the value. */
function parseJsonOrNull(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? "null");
  } catch {
    return null;
  }
}
