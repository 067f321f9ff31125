import { type ConsulVersion, isOlder } from "#core/kernel/consul/consul-version.ts";

/** The versions from `from` up to but without `before`. A missing end is open. */
export type VersionSpan = { readonly from?: ConsulVersion; readonly before?: ConsulVersion };

export function isVersionInSpans(version: ConsulVersion, spans: readonly VersionSpan[]): boolean {
  return spans.some(
    ({ from, before }) =>
      (from === undefined || !isOlder(version, from)) && (before === undefined || isOlder(version, before)),
  );
}
