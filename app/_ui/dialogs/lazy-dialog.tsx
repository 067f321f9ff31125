"use client";
import { type ComponentType, lazy, Suspense } from "react";
import { useHydrated } from "#app/_client/browser/use-hydrated.ts";

/** A dialog whose code is loaded when it is first rendered. The server leaves it out. */
export function lazyDialog<Props extends object>(load: () => Promise<ComponentType<Props>>) {
  const Dialog = lazy(async () => ({ default: await load() }));
  // biome-ignore lint/correctness/noComponentHookFactories: like `lazy`, it is called once, at the top of a module
  return function LazyDialog(props: Props) {
    return <Suspense>{useHydrated() && <Dialog {...props} />}</Suspense>;
  };
}
