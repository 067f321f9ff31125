type Driver = typeof import("./driver.ts");

let loaded: Promise<Driver> | null = null;

/** In a build, the driver is in a separate bundle. */
export function loadDriver(): Promise<Driver> {
  const fromSources = import.meta.url.endsWith(".ts");
  const file = new URL(fromSources ? "./driver.ts" : "./postgresql-driver.mjs", import.meta.url).href;
  loaded ??= import(/* @vite-ignore */ file) as Promise<Driver>;
  return loaded;
}
